import type { ImporRun } from '../store/impor-run.ts'
import { type Impor, isChecked } from '../store/impor-store.ts'
import type { Account } from './account.ts'
import { findAccount } from './account-store.ts'
import { tellImpor } from './tell-account.ts'
import { withDoubted } from '../compare/count-people.ts'

/** The account of a checked file, and its sentences. Nothing for a file that still waits or was refused. */
export async function openAccount(
  run: ImporRun,
  impor: Impor,
  { isPage = false } = {},
): Promise<{ account: Account | null; told: string[] }> {
  const saved = isChecked(impor) ? await run.act((act) => findAccount(act, impor)) : null
  const account = saved && withDoubted(saved, impor)
  return { account, told: account ? tellImpor(account, { ...impor, wilayah: run.wilayah }, isPage) : [] }
}
