import type pg from 'pg'
import { VERSI } from '../../lib/installation/version.ts'
import { LaunchProblem } from '../launch-problem.ts'
import type { Migration } from '../schema/migrate.ts'

/** Until then an upgrade may return to the release before it (docs/decisions/0018-perbarui.md). */
const SETTLED_MINUTES = 60

/** A program by its version and newest migration, because the commits between two releases share a version. */
export interface Rilis {
  versi: string
  migrasi: string
}

export function describeOwnRilis(migrations: readonly Migration[]): Rilis {
  return { versi: VERSI, migrasi: migrations.at(-1)?.nama ?? '' }
}

/** Throws LaunchProblem when a newer release has been healthy here for an hour: this one would misread what it stored. */
export async function refuseNewerRegister(owner: pg.Client, own: Rilis): Promise<void> {
  if (!(await hasRilisTable(owner))) return
  const { rows } = await owner.query<Rilis>(
    'select versi, migrasi from rilis where menit_sehat >= $1 order by mulai desc',
    [SETTLED_MINUTES],
  )
  const newer = rows.find((one) => isNewerRilis(one, own))
  if (newer)
    throw new LaunchProblem(
      ['terminal.galat.rilisBaru', { baru: formatRilis(newer), ini: formatRilis(own) }],
      ['terminal.galat.rilisBaruLangkah'],
    )
}

/** A suffix such as `-rc.1` does not count. */
function isNewerRilis(one: Rilis, other: Rilis): boolean {
  const numberOf = ({ versi }: Rilis): string => versi.replace(/[-+].*/, '')
  return (
    one.migrasi > other.migrasi || numberOf(one).localeCompare(numberOf(other), 'en', { numeric: true }) > 0
  )
}

function formatRilis({ versi, migrasi }: Rilis): string {
  return `${versi} (${migrasi.slice(0, 4)})`
}

/**
 * A release that never became healthy begins anew with each attempt. Any other start writes nothing, so that it needs
 * neither room on the disk nor a standby.
 */
export async function recordRilisStart(owner: pg.Client, { versi, migrasi }: Rilis): Promise<void> {
  await owner.query(
    `insert into rilis (versi, migrasi) select $1, $2
     where not exists (select from rilis where versi = $1 and migrasi = $2 and menit_sehat > 0)
     on conflict (versi, migrasi) do update set mulai = now()`,
    [versi, migrasi],
  )
}

/** Servers that run side by side count a minute once. Returns whether the hour is full. */
export async function recordHealthyMinute(owner: pg.Client, { versi, migrasi }: Rilis): Promise<boolean> {
  const { rows } = await owner.query<{ menit_sehat: number }>(
    `update rilis set menit_sehat = menit_sehat + 1, dihitung = now()
     where versi = $1 and migrasi = $2 and now() not between dihitung and dihitung + interval '59 seconds'
     returning menit_sehat`,
    [versi, migrasi],
  )
  return (rows[0]?.menit_sehat ?? 0) >= SETTLED_MINUTES
}

/** When the latest upgrade that did not fail began to serve. Null if none is recorded. */
export async function findUpgradeMoment(owner: pg.Client): Promise<Date | null> {
  if (!(await hasRilisTable(owner))) return null
  const { rows } = await owner.query<{ mulai: Date | null }>(
    'select max(mulai) as mulai from rilis where menit_sehat > 0',
  )
  return rows[0]?.mulai ?? null
}

/** The table is missing in a register of 0.13.0 or earlier, which an upgrade backs up before it migrates. */
async function hasRilisTable(owner: pg.Client): Promise<boolean> {
  const { rows } = await owner.query<{ ada: boolean }>(
    `select to_regclass('public.rilis') is not null as ada`,
  )
  return rows[0]?.ada === true
}
