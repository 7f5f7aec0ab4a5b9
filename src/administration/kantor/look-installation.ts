import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { BACKUP_LATE_MS, type Jenis } from '../../platform/cadangan/record-outcome.ts'
import { WHOLE_NATION } from '../../platform/db/installation/layanan.ts'
import { PIHAK } from '../../platform/db/installation/pihak.ts'
import { say } from '../../platform/lib/language.ts'
import { VERSI } from '../../platform/lib/installation/version.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { formatMinute } from '../../core/periode/clock.ts'

interface Row {
  jenis: Jenis
  per: Date | null
  ukuran: string | null
  satu_disk: boolean | null
  galat: string | null
  waktu: Date
}

const SHOWN = 5

/** What this installation is for, and whom to tell when the machine has a problem. */
export async function lookInstallation(act: Act): Promise<Section> {
  const { rows } = await sql<{ jenis: string; pengelola: string | null; kontak: string | null }>`
    select jenis, pengelola, kontak from installation`.execute(act.tx)
  const { jenis = 'nyata', pengelola, kontak } = rows[0] ?? {}
  const rest = pengelola && kontak ? [[say('pengelola'), `${pengelola}, ${kontak}`]] : []
  const first = [
    [say('register'), say(`register.${jenis}`)],
    [say('versi'), VERSI],
  ]
  return { title: say('noun.installation'), rows: [...first, ...(await lookReach(act)), ...rest] }
}

/** Which regions are served, who works here, and what follows for the month. */
async function lookReach({ tx, luar, layanan }: Act): Promise<string[][]> {
  const { rows } = await sql<{ nama: string }>`
    select nama from wilayah where kode = any (${layanan}::text[]) order by kode`.execute(tx)
  const places = layanan.includes(WHOLE_NATION)
    ? say('pasang.nasional')
    : rows.map(({ nama }) => nama).join(', ')
  const absent = PIHAK.filter((pihak) => luar.includes(pihak)).map((pihak) => say(`pasang.pihak.${pihak}`))
  return [
    [say('pasang.melayani'), places],
    [
      say('pasang.pihak'),
      luar.length === 0 ? say('pasang.semua') : say('pasang.luar', { pihak: absent.join(', ') }),
    ],
    [say('pasang.bulan'), say(luar.includes('kementerian') ? 'pasang.diserahkan' : 'pasang.terkirim')],
    [say('pasang.ubah'), say('pasang.ubah_cara')],
  ]
}

/** The last backups and restores of this installation, and what is wrong with them. */
export async function lookCadangan({ tx }: Act): Promise<Section> {
  const { rows } = await sql<Row>`
    select jenis, per, ukuran, satu_disk, galat, waktu from cadangan order by waktu desc limit ${SHOWN}`.execute(
    tx,
  )
  const columns = ['kolom.tanggal', 'cadangan.ukuran', 'kolom.keadaan'].map((key) => say(key))
  return { title: say('noun.cadangan'), columns, rows: rows.map((row) => [...tellSize(row), tellState(row)]) }
}

/** Has a register of real people no good backup of the last two nights? */
export async function isBackupLate({ tx, now }: Act): Promise<boolean> {
  const { rows } = await sql<{ terakhir: Date | null }>`
    select (select max(waktu) from cadangan where jenis = 'dibuat' and galat is null) as terakhir
    from installation where jenis = 'nyata'`.execute(tx)
  return rows[0] !== undefined && now.getTime() - (rows[0].terakhir?.getTime() ?? 0) > BACKUP_LATE_MS
}

function tellSize({ waktu, ukuran }: Row): Cell[] {
  const size = ukuran === null ? '' : `${formatAngka('id', Math.ceil(Number(ukuran) / 1e6))} MB`
  return [formatMinute(waktu), size]
}

function tellState({ jenis, per, satu_disk, galat }: Row): Cell {
  if (galat !== null) return { text: `${galat} `, tag: say('cadangan.gagal'), tone: 'bad' }
  if (jenis !== 'dibuat' && per) return say(`cadangan.${jenis}`, { kapan: formatMinute(per) })
  if (satu_disk) return { text: say('cadangan.satu_disk'), tag: say('cadangan.utuh'), tone: 'warn' }
  return { text: '', tag: say('cadangan.utuh'), tone: 'good' }
}
