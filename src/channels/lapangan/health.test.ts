import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFieldClient, createWaitingFamily, MET } from '../../../test/support/field/lapangan.ts'
import { act, createRegency, type OfficerName } from '../../../test/support/regency.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'
import { tickedKriteria } from '../../core/penduduk/keluarga/keluarga.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { recordHunian262 } from '../../core/penduduk/hunian/record-hunian.ts'
import { INSTRUMEN, type Jawaban } from '../../fieldwork/kiriman/instrumen/instrumen.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { ask, openPhone } = createFieldClient(regency)
const phone = await openPhone('asep')
const SOURCE = { sumber: 'impor', tanggal_sumber: '2026-11-01' }

/** Somebody who lives alone, of whom the register knows this. */
async function createKnown(nama: string, fakta: Partial<IndividuFakta> = {}) {
  const { keluarga_id, members } = await createWaitingFamily(regency, [nama])
  const { individu_id = '', perkara_id = '' } = members[0] ?? {}
  await act(regency, 'sistem', (own) => changeIndividu(own, { individu_id, fakta, ...SOURCE }))
  async function visit(jawaban: Jawaban, own: Jawaban = {}) {
    const make = await phone.begin(keluarga_id)
    const anggota = [{ individu_id, keberadaan: 'tinggal', ...own }]
    const { status } = await phone.send(
      make({ versi: INSTRUMEN.versi, jawaban: { ...MET, ...jawaban }, anggota }),
    )
    return { status, ...(await act(regency, 'budi', (one) => findFakta(one, individu_id))) }
  }
  return { keluarga_id, individu_id, perkara_id, visit }
}

test('a difficulty, a pregnancy and an illness reach the register, and the village reads none of them', async () => {
  const { individu_id, perkara_id, visit } = await createKnown('Bu Sehat', { tanggal_lahir: '1990-01-01' })
  const kesehatan = ['melihat', 'berjalan', 'hamil', 'sakit_menahun']
  const own = {
    sulit_melihat: 'agak_sulit',
    sulit_berjalan: 'tidak_bisa',
    hamil_bulan: 6,
    sakit_menahun: true,
  }
  const { status, disabilitas, disabilitas_berat, hamil_sampai, sakit_menahun } = await visit(
    { kesehatan },
    own,
  )
  assert.deepEqual(
    [status, disabilitas, disabilitas_berat, hamil_sampai, sakit_menahun],
    ['diterapkan', ['berjalan'], true, '2027-04-24', true],
  )
  const read = async (who: OfficerName, url: string) => (await ask(who, 'GET', url)).body
  const pages = [`/petugas/individu/${individu_id}?keperluan=diperiksa`, `/petugas/kasus/${perkara_id}`]
  for (const url of pages) {
    assert.match(await read('budi', url), /<th[^>]*>Sakit menahun|<td[^>]*>Sakit menahun/)
    assert.doesNotMatch(await read('rina', url), /<t[hd][^>]*>[^<]*(menahun|hamil|berjalan)/i)
  }
})

test('"none" says that somebody has no disability, and a question that was not asked says nothing', async () => {
  assert.deepEqual((await (await createKnown('Bu Nihil')).visit({ kesehatan: [] })).disabilitas, [])
  assert.equal((await (await createKnown('Bu Lewat')).visit({})).disabilitas, null)
})

test('a work list tells neither whose nor which disability, and one visitor does not end it, its severity or an illness', async () => {
  const known = { disabilitas: ['melihat'], disabilitas_berat: true, sakit_menahun: true }
  const silent = await createKnown('Bu Diam', known)
  const milder = await createKnown('Bu Ringan', known)
  const list = JSON.stringify(await phone.download())
  const reminder = 'Ada anggota yang tercatat punya kesulitan atau sakit menahun. Tanyakan lagi.'
  assert.ok(list.includes(reminder))
  assert.doesNotMatch(list.replaceAll(reminder, ''), /melihat|menahun/)
  const results = [
    await silent.visit({ kesehatan: [] }),
    await milder.visit({ kesehatan: ['melihat'] }, { sulit_melihat: 'sulit_sekali' }),
  ]
  for (const { status, disabilitas, disabilitas_berat, sakit_menahun } of results)
    assert.deepEqual(
      { status, disabilitas, disabilitas_berat, sakit_menahun },
      { status: 'ditahan', ...known },
    )
})

test('what a visit contradicts leaves the dwelling, and what it did not ask stays', async () => {
  const { keluarga_id, visit } = await createKnown('Bu Rumah')
  const old = {
    lantai: 1,
    atap: 2,
    penerangan: 1,
    daya: 900,
    tanpa_jamban: true,
    aset: ['sapi'],
    jumlah_sapi: 2,
  }
  const home = { ...tickedKriteria([]), ...old, ...SOURCE, keluarga_id, kode_kabkota: '3201' }
  await act(regency, 'sistem', (own) => recordHunian262(own, [home]))
  await visit({ lantai_tanah: true, penerangan: 3, jamban: 1, aset: [] })
  const { rows } = await testDb.owner.query(
    `select ${Object.keys(old).join()} from hunian where keluarga_id = $1 order by versi desc limit 1`,
    [keluarga_id],
  )
  assert.deepEqual(rows, [
    { lantai: null, atap: 2, penerangan: 3, daya: null, tanpa_jamban: null, aset: [], jumlah_sapi: null },
  ])
})
