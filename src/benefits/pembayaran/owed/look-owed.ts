import { sql } from 'kysely'
import { Value } from 'typebox/value'
import { findOwedDecisions, type OwedDecision } from '../../../core/kepesertaan/hak/owed-decisions.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { openIndividu } from '../../../core/penduduk/open-individu.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { findUsul } from '../../../core/perkara/approval/usul-store.ts'
import { Periode, Uuid } from '../../../core/perkara/fields.ts'
import type { About, Cell, Link, Section } from '../../../core/perkara/look.ts'
import { withQuery } from '../../../core/perkara/queue/queue-address.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { findRecordBulk, mayOpen } from '../../../records/individu/public.ts'
import { programAddress } from '../../program/public.ts'
import { formatOfficers } from '../past/format-past.ts'
import { findOwnScheme, type Scheme } from '../reconcile/scheme.ts'
import { formatPeriod, formatRupiah, openPayeeNames } from '../reconcile/tell-findings.ts'
import { CORRECT_OWED, listStandingDecisions, OWED_IS_WRONG } from './correct-owed.ts'
import { findOwedPeriod, type OwedPeriod } from './find-owed-period.ts'
import { findOfficerNames } from '../../../core/petugas/officer-names.ts'

/** To the form, for an officer who may begin it. Without `periode` the form asks for the month. */
export function linkOwedCorrection(
  { actor }: Act,
  meant: { program: string; individu_id: string; periode?: string },
): Link | null {
  if (!CORRECT_OWED.includes(actor.peran)) return null
  const href = withQuery('/petugas/pembayaran/resolveTemuan', { ...meant, jenis_temuan: OWED_IS_WRONG })
  return { href, text: say('ralat_hak.tautan') }
}

/** Both officers read whose period is meant, what it is owed now, and the most that it can be. */
export async function aboutOwedCorrection(
  act: Act,
  typed: Readonly<Record<string, unknown>>,
): Promise<About | null> {
  const { program, periode, individu_id } = typed
  if (typeof program !== 'string' || !Value.Check(Uuid, individu_id)) return null
  const scheme = await findOwnScheme(act, program)
  const [person] = CORRECT_OWED.includes(act.actor.peran) ? await findRecordBulk(act, [individu_id]) : []
  if (!scheme || !person || !(await mayOpen(act, person))) return null
  const month = Value.Check(Periode, periode) ? periode : undefined
  const place = month && !scheme.anggaran ? await findOwedPeriod(act, scheme, month, person) : null
  const rows = [
    [say('jenis_temuan'), say('jenis_temuan.hak_keliru')],
    [say('program'), scheme.nama],
    [say('buku.penerima'), shownName(await openIndividu(act, person.individu_id, 'penyaluran'))],
    ...(place ? formatOwedPeriod(scheme, place) : []),
    [say('buku.perhatian'), say(scheme.anggaran ? 'galat.hak_setempat' : 'ralat_hak.akibat')],
  ]
  const mayUndo = !place || listStandingDecisions(place.decisions).length > 0
  const unused = { temuan_id: '', tahap_temuan: '', rupiah_kurang: '' }
  return {
    title: say('ralat_hak.tautan'),
    sections: [{ title: say('buku.tentang'), rows }],
    beside: [],
    links: [],
    presets: [],
    values: {},
    back: { href: programAddress(program, { periode: month }), text: scheme.nama },
    chosen: {
      program,
      individu_id,
      jenis_temuan: OWED_IS_WRONG,
      ...unused,
      ...(place && { periode: place.period.periode }),
    },
    choices: {
      jawaban_temuan: [
        { value: 'diralat', text: say('jawaban_temuan.diralat') },
        ...(mayUndo ? [{ value: 'dibuka', text: say('ralat_hak.batalkan') }] : []),
      ],
    },
  }
}

function formatOwedPeriod(scheme: Scheme, { period, owed, ceiling, decisions }: OwedPeriod): string[][] {
  const [first] = listStandingDecisions(decisions)
  return [
    [say('buku.tahap'), formatPeriod(scheme, period.periode)],
    [say('ralat_hak.sekarang'), formatKnown(owed)],
    ...(first ? [[say('ralat_hak.semula'), formatKnown(first.semula)]] : []),
    [say('ralat_hak.tertinggi'), formatKnown(ceiling === Infinity ? null : ceiling)],
  ]
}

/** A period's corrections with their officers and words. Those of a payee whom the reader may not name are left out. */
export async function lookOwedCorrections(act: Act, scheme: Scheme, periode: string): Promise<Section[]> {
  const { kode_kabkota, program, anggaran } = scheme
  if (anggaran || kode_kabkota === '' || ![...CORRECT_OWED, 'auditor'].includes(act.actor.peran)) return []
  const found = await findOwedDecisions(act, kode_kabkota, sql`program = ${program} and periode = ${periode}`)
  const decisions = [...found.values()].flat()
  if (decisions.length === 0) return []
  const people = await openPayeeNames(act, [...new Set(decisions.map(({ individu_id }) => individu_id))])
  const officers = await findOfficerNames(
    act,
    decisions.flatMap((one) => [one.petugas_pertama, one.petugas_id]),
  )
  const rows: Cell[][] = []
  for (const one of decisions) {
    const { individu_id } = one
    const nama = people.get(individu_id)?.nama
    if (!nama) continue
    const words: unknown = Reflect.get((await findUsul(act, one.putusan_id))?.isi ?? {}, 'keterangan_temuan')
    rows.push([
      nama,
      formatKnown(one.semula),
      formatOwedDecision(one),
      `${formatOfficers(officers, one)}, ${formatTanggal(dateOf(one.waktu))}`,
      typeof words === 'string' ? words : '',
      linkOwedCorrection(act, { program, individu_id, periode }) ?? '',
    ])
  }
  const columns = [
    say('nama'),
    say('ralat_hak.semula'),
    say('ralat_hak.menjadi'),
    say('ralat_hak.oleh'),
    say('keterangan_temuan'),
    say('label.selanjutnya'),
  ]
  return rows.length > 0 ? [{ title: say('ralat_hak.judul'), columns, rows }] : []
}

function formatOwedDecision({ batal, nilai }: OwedDecision): string {
  return batal ? say('ralat_hak.dibatalkan') : formatKnown(nilai)
}

function formatKnown(rupiah: number | null): string {
  return rupiah === null ? say('buku.tidak_diketahui') : formatRupiah(rupiah)
}
