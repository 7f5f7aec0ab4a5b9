import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { findChangedValues, lookHunian } from '../../records/individu/public.ts'
import { openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { findWords, say, sayCode } from '../../platform/lib/language.ts'
import { type Cell, type Section, type Tone, withLead } from '../../core/perkara/look.ts'
import { formatDay } from '../../core/periode/clock.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import type { Kind } from '../../core/perkara/steps.ts'
import { subjectOf } from '../../core/perkara/write-steps.ts'
import { DECIDERS } from '../../intake/usulan/public.ts'
import { lookDisabilities } from './look-disabilities.ts'
import { lookPertemuan } from './pertemuan/look-pertemuan.ts'
import { findDissent } from './musyawarah/dissent.ts'
import { createPositionCell, readPosition } from './kunjungan/position-cell.ts'
import type { Kunjungan } from './verifikasi.ts'
import { verifikasiStandsSql } from '../../core/perkara/undo/standing.ts'
import { findRecordedBy } from '../../core/penduduk/ubahan/settle-changes.ts'

const TONES: Readonly<Record<string, Tone>> = {
  ditemui: 'good',
  layak: 'good',
  lolos: 'good',
  tidak_ditemukan: 'warn',
  usul_tidak_layak: 'bad',
  tidak_layak: 'bad',
}

interface Row {
  verifikasi_id: string
  jenis: string
  hasil: string
  waktu: Date
  kunjungan: readonly Kunjungan[]
  oleh: string | null
  bukti_enc: Buffer | null
  titik_enc: Buffer | null
  akurasi_m: number | null
}

/** The officers' findings on a case, newest first, then the latest answers about the criteria. */
export async function lookVerifikasi(
  act: Act,
  kind: Pick<Kind, 'subject'>,
  perkara: PerkaraRow,
): Promise<Section[]> {
  const meetings = withLead('matter', await lookPertemuan(act, perkara))
  if (!DECIDERS.includes(act.actor.peran)) return meetings
  const { perkara_id, kode_kabkota } = perkara
  const { rows } = await sql<Row>`
    select v.verifikasi_id, v.jenis, v.hasil, v.waktu, v.kunjungan, g.nama as oleh, v.bukti_enc, v.titik_enc, v.akurasi_m
    from verifikasi v left join petugas g on g.petugas_id = v.petugas_id
    where v.perkara_id = ${perkara_id} and v.kode_kabkota = ${kode_kabkota} and ${verifikasiStandsSql('v', act.tx)}
    order by v.waktu desc`.execute(act.tx)
  const subject = subjectOf(kind, perkara)
  const key = (await openSubjectKeys(act, [subject])).get(subject)
  const looks = rows.map(
    ({ verifikasi_id, jenis, hasil, waktu, kunjungan, oleh, akurasi_m, ...sealed }, n): Section => {
      const [bukti, titik] = (['bukti_enc', 'titik_enc'] as const).map((column) => {
        const text = sealed[column]
        return key && text
          ? act.keystore.decryptField(key, { table: 'verifikasi', column, id: verifikasi_id }, text)
          : ''
      })
      const visits = kunjungan.map(({ tanggal, cara }) => [say(`cara.${cara}`), tanggal])
      const said: Cell[][] = [
        [say('lihat_verifikasi.hasil'), { text: '', tag: sayCode(hasil), tone: TONES[hasil] ?? 'info' }],
        ...(oleh ? [[say('label.oleh'), oleh]] : []),
        ...visits,
        ...(bukti ? [[say('label.bukti'), bukti]] : []),
        ...(titik ? [[say('label.di_sekitar'), createPositionCell(readPosition(titik, akurasi_m))]] : []),
      ]
      const isOutdated = n > 0 && hasil === rows[0]?.hasil
      return {
        title: findWords(`jenis_verifikasi.${jenis}`) ?? jenis,
        lead: isOutdated ? 'background' : 'finding',
        gist: [sayCode(hasil), say('lihat_verifikasi.dicatat', { kapan: formatDay(waktu) }), oleh]
          .filter(Boolean)
          .join(' · '),
        rows: said,
      }
    },
  )
  const beda = (await findDissent(act, [perkara])).get(perkara_id) ?? []
  const meeting = {
    title: say('lihat_verifikasi.beda_musyawarah'),
    rows: beda.map((one) => [one.siapa, one.pendapat]),
  }
  return [
    ...meetings,
    ...withLead('matter', await lookDisabilities(act, perkara)),
    ...looks,
    ...withLead('matter', beda.length > 0 ? [meeting] : []),
    ...(await lookHunian(act, perkara)),
    ...withLead('change', await lookRecorded(act, perkara)),
  ]
}

/** What the case's steps changed in the dwelling, which a desk check settles. */
async function lookRecorded(act: Act, perkara: PerkaraRow): Promise<Section[]> {
  const marks = await findRecordedBy(act, perkara.kode_kabkota, [perkara])
  const values = await findChangedValues(
    act,
    marks.filter(({ hal }) => hal === 'hunian'),
  )
  const rows = [...values.values()].flat()
  const columns = [say('catatan_bantuan.tentang'), say('ubahan.tanpa'), say('ubahan.dengan')]
  return rows.length === 0 ? [] : [{ title: say('ubahan.rumah_berubah'), columns, rows }]
}
