import { readFileSync } from 'node:fs'
import type { Act } from '../../../platform/audit/act.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { renderPdf } from '../../../platform/lib/formats/render-pdf.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineExport } from '../../../core/export/define-export.ts'
import { describeOffice } from '../../../core/export/letterhead.ts'
import { tellDesil } from '../../../core/penduduk/desil.ts'
import { familyHref } from '../../../core/penduduk/keluarga/family-href.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import { startOfDate } from '../../../core/periode/wib.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { NO_SOURCE } from '../../../intake/impor/public.ts'
import { type Family, findRank, getFamily, tellSource } from '../../../records/individu/public.ts'
import { findDeciles } from '../../../core/penduduk/ubahan/uploads.ts'

const TEMPLATE = readFileSync(new URL('desil-letter.typ', import.meta.url), 'utf8')

/**
 * A village's letter that quotes a family's decile, for its head to sign. It names no protected person. A regency adds the decile to
 * its own letter instead. Problems: perkara.pihak_hadir, keluarga.dilindungi, desa.tanpa_desil, desa.desil_menunggu.
 */
export const exportDesilLetter = defineExport('surat_desil', {
  path: '/petugas/keluarga/:keluarga_id/desil.pdf',
  roles: ['verifikator'],
  people: { purpose: 'surat' },
  params: { keluarga_id: Uuid },
  async open(act, { keluarga_id }) {
    if (!isVillageRegister(act)) throw new Problem('perkara.pihak_hadir')
    const family = await getFamily(act, keluarga_id)
    if (family.person.isSealed) throw new Problem('keluarga.dilindungi')
    const { kode_kabkota, members } = family
    const today = todayOf(act)
    const isi = {
      ...(await describeOffice(act, kode_kabkota)),
      fakta: await listLetterFacts(act, family),
      // without relations, which are shown as if a hidden head had left
      anggota: members.map(({ fakta }) => [fakta.nama_lengkap, fakta.nik ?? 'belum ada']),
      tanggal: formatTanggal(today),
    }
    return {
      name: 'surat-desil.pdf',
      kode_kabkota,
      from: familyHref(keluarga_id, 'dilayani'),
      bytes: renderPdf(TEMPLATE, { isi: JSON.stringify(isi) }, startOfDate(today)),
      people: members,
    }
  },
})

async function listLetterFacts(
  act: Act,
  { keluarga_id, kode_kabkota, members }: Family,
): Promise<string[][]> {
  if (keluarga_id === null) throw new Problem('desa.tanpa_desil')
  if ((await findRank(act, keluarga_id, kode_kabkota)).counted) throw new Problem('desa.desil_menunggu')
  // a list that waits may repeat the decile, but the letter quotes the approved one
  const ranks = await findDeciles(act, kode_kabkota, [{ keluarga_id }])
  const [rank, first] = [ranks.get(keluarga_id)?.find(({ isOpen }) => !isOpen), members[0]]
  if (!rank?.desil || !first) throw new Problem('desa.tanpa_desil')
  const no_kk = (await findNoKkBulk(act, [first.individu_id])).get(first.individu_id)
  return [
    ['Nomor KK', no_kk ?? 'belum ada'],
    ['Alamat', first.fakta.alamat ?? 'belum tercatat'],
    ['Desil', tellDesil(rank)],
    [
      'Sumber data',
      rank.sumber === NO_SOURCE ? 'Daftar yang diimpor desa; asalnya tidak dicatat' : tellSource(rank.sumber),
    ],
    ['Data per tanggal', formatTanggal(rank.tanggal)],
  ]
}
