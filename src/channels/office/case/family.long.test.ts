import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase, readCase, verify, visit, WELL_OFF } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import {
  createVisitedFamily,
  type Member,
  sealMember,
} from '../../../../test/support/field/visited-family.ts'
import { reportDeath } from '../../../../test/support/records/kematian.ts'
import { createFieldClient, createWaitingFamily, MET } from '../../../../test/support/field/lapangan.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { act, createCitizen, createRegency, type OfficerName } from '../../../../test/support/regency.ts'
import { moveAnggotaBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { BIT } from '../../../intake/impor/read/values/codes.ts'
import { recordAnomaliBulk } from '../../../intake/impor/check/record-anomali.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

const INBOX = '/petugas/tugas?jenis=usulan'
const BULK = '/petugas/usulan/verifyUsulan'
const WAITS = 'terverifikasi_lapangan'
const kode_kabkota = '3201'

const read = async (who: OfficerName, url: string) => (await ask(who, 'GET', url)).body
const textOf = (html: string) => html.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
const pageOf = ({ perkara_id }: Member) => `/petugas/kasus/${perkara_id}`
const rowsOf = async (who: OfficerName, url = INBOX) =>
  (await read(who, url)).split('<tr>').slice(2).map(textOf)

async function statusesOf(members: readonly Member[]) {
  const statuses = []
  for (const { perkara_id } of members) statuses.push((await readCase(regency, perkara_id)).status)
  return statuses
}

/** Opens a page, and returns a way to send its form: the hidden and ticked fields, with what the officer typed. */
async function openForm(who: OfficerName, url: string) {
  const html = await read(who, url)
  const kept = [...html.matchAll(/<input [^>]*>/g)].flatMap(([input]) => {
    const [name, value] = ['name', 'value'].map((key) => new RegExp(` ${key}="([^"]*)"`).exec(input)?.[1])
    return name && /type="hidden"| checked/.test(input) ? [[name, value]] : []
  })
  return (typed: object = {}) => ask(who, 'POST', url, { ...Object.fromEntries(kept), ...typed })
}

async function openDecision(who: OfficerName, member: Member) {
  const send = await openForm(who, pageOf(member))
  return (typed: object) =>
    send(
      Object.fromEntries(
        Object.entries(typed).map(([name, value]) => [`${member.perkara_id}.${name}`, value]),
      ),
    )
}

const ELIGIBLE = { langkah: 'verifyUsulan.layak' }
const REFUSE = { langkah: 'verifyUsulan.usul_tidak_layak', ...WELL_OFF }

async function clearQueue(members: readonly Member[]) {
  for (const { perkara_id } of members) await verify(regency, perkara_id, 'perlu_verifikasi_ulang')
}

test('a family of five with a sealed member is one row of four, and one decision', async () => {
  const family = await createVisitedFamily(regency, ['Slamet', 'Sumi', 'Dewi', 'Bayu', 'Rahasia'])
  const [head, , child, , sealed] = family
  await sealMember(regency, sealed)
  const rows = await rowsOf('budi')
  assert.equal(rows.length, 2)
  const row = rows.find((one) => one.includes('Slamet')) ?? ''
  assert.match(row, /Slamet bersama \w+, \w+ dan 1 lainnya /)
  assert.match(await read('budi', INBOX), /2 keluarga \(5 orang\)/, 'she counts as a family of her own')
  for (const url of [pageOf(head), `${BULK}?tandai=semua`])
    assert.doesNotMatch(
      await read('budi', url),
      new RegExp(`Rahasia|(ini:|untuk) 5 orang|${sealed.perkara_id}:`),
      url,
    )
  assert.doesNotMatch(await read('budi', pageOf(sealed)), /Sekeluarga pada langkah ini/)
  const { perkara } = (await ask('budi', 'GET', '/api/v1/usulan')).json<{ perkara: object[] }>()
  assert.equal(perkara.length, 5, 'the API lists each person')

  const answer = await (await openDecision('budi', child))(ELIGIBLE)
  assert.deepEqual(await statusesOf(family), ['layak', 'layak', 'layak', 'layak', WAITS])
  assert.match(
    await read('budi', String(answer.headers.location)),
    /Putusan tadi tersimpan.*Keliru\? Buka lagi/,
  )
  await clearQueue([sealed])
})

test('a household reason refuses the family, and the head confirms it once', async () => {
  const family = await createVisitedFamily(regency, ['Juragan Truk', 'Istri Truk', 'Anak Truk'])
  await (await openDecision('budi', family[0]))(REFUSE)
  assert.deepEqual(await statusesOf(family), Array(3).fill('usul_tidak_layak'))
  assert.equal((await rowsOf('hendra')).length, 1)
  assert.ok(!(await read('rina', pageOf(family[0]))).includes(WELL_OFF.kata), 'the village reads no reason')
  await (await openDecision('hendra', family[0]))({ ...WELL_OFF, langkah: 'confirmTidakLayak.tidak_layak' })
  assert.deepEqual(await statusesOf(family), Array(3).fill('tidak_layak'))
})

test('a reason about one person refuses that person alone, and the rest of the family opens next', async () => {
  const family = await createVisitedFamily(regency, ['Karto', 'Karti', 'Karto Kecil'])
  const answer = await (await openDecision('budi', family[2]))({ ...REFUSE, alasan: 'ganda' })
  assert.deepEqual(await statusesOf(family), [WAITS, WAITS, 'usul_tidak_layak'])
  assert.ok(String(answer.headers.location).startsWith(pageOf(family[0])))

  await (await openDecision('budi', family[0]))(REFUSE)
  assert.match(await read('hendra', pageOf(family[0])), /Karto Kecil.*Tidak ikut: sebabnya lain/)
  await (await openDecision('hendra', family[0]))({ ...WELL_OFF, langkah: 'confirmTidakLayak.tidak_layak' })
  assert.deepEqual(await statusesOf(family), ['tidak_layak', 'tidak_layak', 'usul_tidak_layak'])
})

test('a member is left out with a reason, and "Tandai semua" then passes them by', async () => {
  const family = await createVisitedFamily(regency, ['Ujang', 'Euis', 'Asep Rantau'])
  const [head, , away] = family
  const send = await openDecision('budi', head)
  const without = await send({ ...ELIGIBLE, kecualikan: away.perkara_id, bukti: 'Rumah bilik.' })
  assert.equal(without.statusCode, 422)
  assert.match(without.body, /Mengapa ia tidak ikut diputuskan<\/a>: Harus diisi.*Rumah bilik\./s)
  const nobody = await send({
    ...ELIGIBLE,
    kecualikan: [head.perkara_id, 'lainnya'],
    sebab_kecualikan: 'Semua.',
  })
  assert.match(nobody.body, /Sisakan paling sedikit satu orang/)
  assert.deepEqual(await statusesOf(family), [WAITS, WAITS, WAITS])

  await send({ ...ELIGIBLE, kecualikan: away.perkara_id, sebab_kecualikan: 'Bekerja di <b>Batam</b>.' })
  assert.deepEqual(await statusesOf(family), ['layak', 'layak', WAITS])
  for (const url of [INBOX, BULK, pageOf(away)])
    assert.match(await read('sri', url), /Dikecualikan dari putusan keluarga.*Bekerja di &lt;b>Batam/, url)
  assert.equal((await (await openForm('sri', `${BULK}?tandai=semua`))()).statusCode, 422)
  await clearQueue([away])
})

test('the visitor’s advice shows in queue and bulk page, and "Tandai semua" leaves out the doubtful', async () => {
  const phone = await createFieldClient(regency).openPhone('asep')
  const visited = async (names: string[], jawaban: object) => {
    const { keluarga_id, members } = await createWaitingFamily(regency, names)
    await phone.send((await phone.begin(keluarga_id))({ jawaban: { ...MET, ...jawaban } }))
    return members
  }
  const poor = await visited(['Maryam', 'Anak Maryam'], {})
  const rich = await visited(['Umbu', 'Rambu'], {
    rekomendasi: 'tidak_layak',
    alasan: '40 kuda dan satu toko',
  })
  const unsure = await visited(['Darsih'], { rekomendasi: 'ragu', alasan: 'Rumah pinjaman?' })
  const left = await createVisitedFamily(regency, ['Bos Pasir', 'Istri Pasir'])
  await verify(regency, left[0].perkara_id, 'usul_tidak_layak')
  const odd = await createVisitedFamily(regency, ['Pak Ganjil', 'Anak Ganjil'])
  const mark = { perkara_id: odd[1].perkara_id, kode_kabkota: '3201', mask: BIT.NIK_DI_TEMPAT_LAIN }
  await act(regency, 'budi', (own) => recordAnomaliBulk(own, [mark]))
  for (const url of [INBOX, BULK]) {
    const text = textOf(await read('budi', url))
    for (const said of [
      /saran: layak/,
      /data perlu dicek/,
      /saran: tidak layak 40 kuda dan satu toko/,
      /saran: ragu Rumah pinjaman/,
    ])
      assert.match(text, said, url)
    assert.match(text, /anggota keluarganya ditolak/)
    assert.equal(text.split('40 kuda').length, 2, 'once a family')
  }
  const answer = await (await openForm('budi', `${BULK}?tandai=semua`))()
  assert.deepEqual(await statusesOf(odd), [WAITS, WAITS])
  assert.deepEqual(await statusesOf([...poor, ...rich, ...unsure, left[1]]), [
    'layak',
    'layak',
    WAITS,
    WAITS,
    WAITS,
    WAITS,
  ])
  assert.match(
    await read('budi', String(answer.headers.location)),
    /Tersimpan: 1 keluarga \(2 orang\).*4 keluarga perlu dilihat/,
  )
  await clearQueue([...rich, ...unsure, left[1]])
})

test('a wrong "Layak" and a confirmed refusal are taken back for the whole family', async () => {
  const family = await createVisitedFamily(regency, ['Salah Klik', 'Istri Klik', 'Anak Klik'])
  const [head] = family
  const takeBack = async (who: OfficerName, ke: string) =>
    (await openDecision(who, head))({ langkah: `takeBackStep.${ke}`, sebab_ditarik: 'Salah baris.' })
  await (await openDecision('budi', head))(ELIGIBLE)
  assert.equal((await takeBack('budi', WAITS)).headers.location, pageOf(head))
  assert.deepEqual(await statusesOf(family), [WAITS, WAITS, WAITS])
  await (await openDecision('budi', head))(REFUSE)
  await (await openDecision('hendra', head))({ ...WELL_OFF, langkah: 'confirmTidakLayak.tidak_layak' })
  await takeBack('hendra', 'usul_tidak_layak')
  assert.deepEqual(await statusesOf(family), Array(3).fill('usul_tidak_layak'))
  await (await openDecision('hendra', head))({ langkah: 'confirmTidakLayak.perlu_verifikasi_ulang' })
  assert.deepEqual(await statusesOf(family), Array(3).fill('perlu_verifikasi_ulang'))
})

test('a double click decides once, and the second of two officers is told and keeps the text', async () => {
  const family = await createVisitedFamily(regency, ['Wayan', 'Made', 'Nyoman'])
  const [budi, sri] = [await openDecision('budi', family[0]), await openDecision('sri', family[1])]
  const answers = [...(await Promise.all([budi(ELIGIBLE), budi(ELIGIBLE)])), await budi(ELIGIBLE)]
  assert.deepEqual(
    answers.map(({ statusCode }) => statusCode),
    [303, 303, 303],
  )
  for (const { perkara_id } of family) assert.equal((await readCase(regency, perkara_id)).urutan, 3)
  const late = await sri({ ...REFUSE, bukti: 'Dua sapi di kandang.' })
  assert.equal(late.statusCode, 409)
  assert.match(late.body, /Petugas lain baru saja mengubah.*Dua sapi di kandang/s)
  assert.deepEqual(await statusesOf(family), Array(3).fill('layak'))
})

const CHANGES: Record<string, (member: Member) => Promise<unknown>> = {
  'is decided by somebody else': ({ perkara_id }) =>
    verify(regency, perkara_id, 'perlu_verifikasi_ulang', 'sri'),
  dies: ({ individu_id }) => reportDeath(regency, individu_id),
  'is sealed': (member) => sealMember(regency, member),
  'joins another family': async ({ individu_id }) => {
    const { keluarga_id } = await createCitizen(regency, `Mertua ${individu_id}`)
    const row = { keluarga_id, individu_id, hubungan_keluarga: null, dari: '2026-11-10', kode_kabkota }
    await act(regency, 'sistem', (a) => moveAnggotaBulk(a, [row]))
  },
}
for (const [what, change] of Object.entries(CHANGES))
  test(`when a member ${what} while the form is open, nothing of the family is decided`, async () => {
    const family = await createVisitedFamily(regency, [`Ayah ${what}`, `Ibu ${what}`, `Anak ${what}`])
    const other = await createVisitedFamily(regency, [`Tetangga ${what}`])
    const [one, many] = [
      await openDecision('budi', family[0]),
      await openForm('budi', `${BULK}?tandai=semua`),
    ]
    await change(family[2])
    const answer = await one({ ...ELIGIBLE, bukti: 'Lantai tanah.' })
    assert.equal(answer.statusCode, 409)
    assert.match(answer.body, /Keluarga ini berubah sejak halaman dibuka.*Lantai tanah\./s)
    assert.match((await many()).body, /Keluarga ini berubah sejak halaman dibuka/)
    assert.deepEqual(await statusesOf([family[0], family[1], ...other]), [WAITS, WAITS, 'layak'])
    await (await openDecision('budi', family[0]))(ELIGIBLE)
    assert.deepEqual(await statusesOf(family.slice(0, 2)), ['layak', 'layak'])
    if ((await statusesOf([family[2]]))[0] === WAITS) await clearQueue([family[2]])
  })

test('on the village’s list somebody who died stays with their family, and is marked', async () => {
  const [head] = await createVisitedFamily(regency, ['Ahyar', 'Aliyah'])
  await reportDeath(regency, head.individu_id)
  const rows = await rowsOf('rina', '/petugas/desa?cari=Ahyar')
  assert.equal(rows.length, 1)
  assert.match(rows[0] ?? '', /Aliyah.*Ahyar : Tercatat meninggal\./)
})

test('a member who reaches the step while the form is open is not passed over', async () => {
  const { members } = await createWaitingFamily(regency, ['Yohana', 'Bayi Yohana'])
  const [mother, baby] = members as [Member, Member]
  await visit(regency, mother.perkara_id, 'asep')
  const send = await openDecision('budi', mother)
  await visit(regency, baby.perkara_id, 'asep')
  assert.match((await send(ELIGIBLE)).body, /Keluarga ini berubah/)
  await clearQueue(members)
})

test('a step that one member can’t take is taken for nobody, and the page names that member', async () => {
  const { members } = await createWaitingFamily(regency, ['Pak Hilang', 'Bu Hilang'])
  const [head, wife] = members as [Member, Member]
  for (const [tanggal, cara] of [
    ['2026-11-08', 'kunjungan'],
    ['2026-11-09', 'tetangga'],
  ]) {
    const tried = { peristiwa_id: crypto.randomUUID(), ke: 'diajukan', kunjungan: [{ tanggal, cara }] }
    await ask('asep', 'POST', `/api/v1/perkara/${head.perkara_id}/missVisit`, tried)
  }
  for (const { perkara_id } of members) await visit(regency, perkara_id, 'asep')
  const answer = await (await openDecision('budi', head))({ ...REFUSE, alasan: 'tidak_ditemukan' })
  assert.match(answer.body, /Bu Hilang<\/a>((?!<\/tr>).)*class="galat"/)
  assert.deepEqual(await statusesOf([head, wife]), [WAITS, WAITS])
  await clearQueue(members)
})

test('each family stands on exactly one page of the queue, in every order', async () => {
  const names = Array.from(
    { length: 27 },
    (_, n) => `Keluarga ${String.fromCharCode(65 + (n % 26))}${n > 25 ? 'a' : ''}`,
  )
  for (const nama of names) await createWaitingFamily(regency, [`Pak ${nama}`, `Bu ${nama}`, `Dik ${nama}`])
  for (const [who, order] of [
    ['budi', ''],
    ['budi', '&urut=lama'],
    ['rina', ''],
  ] as const) {
    const url = `${INBOX}&bagian=semua&status=diajukan${order}`
    const [, next = ''] = /href="([^"]+)">Halaman berikutnya/.exec(await read(who, url)) ?? []
    const pages = [await rowsOf(who, url), await rowsOf(who, next.replaceAll('&amp;', '&'))]
    assert.deepEqual(
      pages.map((rows) => rows.length),
      [25, 2],
    )
    const heads = pages.flat().map((row) => /^ Pak (Keluarga \w+) /.exec(row)?.[1])
    assert.deepEqual(heads.toSorted(), names.toSorted(), `${who} ${order}`)
  }
})

test('a family without NIKs goes on by one form from each officer, and the card names every member', async () => {
  const mother = await createCase(regency, 'Ibu Rimba', 'menunggu_nik')
  const child = await createCase(regency, 'Anak Rimba', 'menunggu_nik')
  const place = {
    keluarga_id: mother.warga.keluarga_id,
    hubungan_keluarga: 4,
    dari: '2026-11-01',
    kode_kabkota,
  }
  await act(regency, 'sistem', (own) =>
    moveAnggotaBulk(own, [{ ...place, individu_id: child.warga.individu_id }]),
  )
  const { perkara_id } = mother
  const url = `/petugas/kasus/${perkara_id}`
  const step = { [`${perkara_id}.langkah`]: 'acceptWithoutNik.lolos' }
  await (await openForm('sri', url))(step)
  assert.match(await read('hendra', url), /<dt>Ibu Rimba.*? → Lolos.*?<dt>Anak Rimba.*? → Lolos/)
  const evidence = { [`${perkara_id}.tingkat_bukti`]: 'L1', [`${perkara_id}.bukti`]: 'Surat ketua adat.' }
  await (await openForm('hendra', url))({ ...step, ...evidence })
  for (const one of [mother, child]) assert.equal((await readCase(regency, one.perkara_id)).status, 'lolos')
})
