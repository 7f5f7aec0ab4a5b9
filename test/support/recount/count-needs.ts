import { addPeriode } from '../../../src/core/periode/wib.ts'
import type { Month, Thing } from './count-month.ts'
import { bytesOf, type Rows } from './rows.ts'

const UNVISITED = ['diajukan', 'perlu_dilengkapi', 'daftar_awal', 'daftar_akhir']
const OUTCOMES = ['akomodasi', 'akomodasi_belum', 'akomodasi_tak_tercatat', 'akomodasi_menunggu']

const startOf = (periode: string) => Date.parse(`${periode}-01T00:00:00+07:00`)

/** The proposals that waited for a visit in the month. In the demo every stored entry of needs has one. */
export function listNeeds(month: Month): Thing[] {
  const { rows, periode } = month
  const end = startOf(addPeriode(periode, 1))
  const steps = Map.groupBy(
    rows.peristiwa.filter(({ waktu }) => Date.parse(waktu) < end).toSorted((a, b) => a.urutan - b.urutan),
    ({ perkara_id }) => perkara_id,
  )
  const open = new Set(
    rows.individu.flatMap((one) => (one.protection_level === 'biasa' ? one.individu_id : [])),
  )
  return rows.perkara.flatMap(({ perkara_id, jenis, individu_id, segel, created_at }) => {
    const last = steps.get(perkara_id)?.at(-1)
    if (jenis !== 'usulan' || !last || !individu_id || !open.has(individu_id) || segel > 0) return []
    const visit = steps.get(perkara_id)?.find(({ ke }) => ke === 'terverifikasi_lapangan')
    const isWaiting = !visit && UNVISITED.includes(last.ke)
    const until = isWaiting ? end : Date.parse((visit ?? last).waktu)
    if (until < startOf(periode)) return []
    const meeting = rows.pertemuan.find(({ pertemuan_id }) => pertemuan_id === visit?.peristiwa_id)
    const hasNeed =
      meeting !== undefined ||
      rows.akomodasi.some(
        (one) =>
          one.individu_id === individu_id &&
          Date.parse(one.waktu) <= until &&
          (one.taraf !== 'kasus' || one.perkara_id === perkara_id),
      )
    const outcome = isWaiting ? 'akomodasi_menunggu' : readOutcome(month, individu_id, meeting)
    return [
      { kode: 'akomodasi_diminta', isPart: hasNeed },
      ...(hasNeed ? OUTCOMES : []).map((kode) => ({ kode, isPart: kode === outcome })),
      ...[10, 30].map((days) => ({
        kode: `${hasNeed ? '' : 'tanpa_'}akomodasi_${days}_hari`,
        isPart: until - Date.parse(created_at) > days * 86_400_000,
      })),
    ]
  })
}

function readOutcome(
  { rows, keystore }: Month,
  individu_id: string,
  meeting?: Rows['pertemuan'][number],
): string {
  const stored = meeting && rows['keys.subject_key'].find(({ subject_id }) => subject_id === individu_id)
  if (!meeting || !stored) return 'akomodasi_tak_tercatat'
  const key = keystore.openSubjectKey({ ...stored, wrapped: bytesOf(stored.wrapped) })
  const cell = { table: 'pertemuan', column: 'isi_enc', id: meeting.pertemuan_id }
  const { isFound, asked, met }: { isFound: boolean; asked: string[]; met: string[] | null } = JSON.parse(
    keystore.decryptField(key, cell, bytesOf(meeting.isi_enc)),
  )
  if (!isFound || met === null) return 'akomodasi_tak_tercatat'
  return asked.every((need) => met.includes(need)) ? 'akomodasi' : 'akomodasi_belum'
}
