import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findFileKey } from '../../../platform/keys/file-content.ts'
import { getSubjectKey } from '../../../platform/keys/keys-store.ts'
import { fileKeyIdOf, type Impor, isChecked } from '../store/impor-store.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { withDoubted } from '../compare/count-people.ts'
import { type Account, tellRow } from './account.ts'
import { tellImpor } from './tell-account.ts'
import { formatAssumed } from '../../../core/table/table-assumed.ts'
import { say, sayText } from '../../../platform/lib/language.ts'

const cellOf = ({ impor_id }: Impor) => ({ table: 'impor', column: 'rincian_enc', id: impor_id })

/** It quotes the file, so it is encrypted with the file's key. */
export async function saveAccount(act: Act, impor: Impor, account: Account | null): Promise<void> {
  const key = await getSubjectKey(act, fileKeyIdOf(impor))
  const sealed = account && act.keystore.encryptField(key, cellOf(impor), JSON.stringify(account))
  await sql`update impor set rincian_enc = ${sealed}, macet_di = null
    where impor_id = ${impor.impor_id} and kode_kabkota = ${impor.kode_kabkota}`.execute(act.tx)
}

/** Null before the check, and for a file that an earlier version has checked. */
export async function findAccount(act: Act, impor: Impor): Promise<Account | null> {
  if (!impor.rincian_enc) return null
  const key = await findFileKey(act, fileKeyIdOf(impor))
  if (!key) return null
  const account: Account = JSON.parse(act.keystore.decryptField(key, cellOf(impor), impor.rincian_enc))
  return account
}

/** The account of a checked file, and its sentences. Nothing for a file that still waits or was refused. */
export async function openAccount(
  run: ImporRun,
  impor: Impor,
  { isPage = false } = {},
): Promise<{ account: Account | null; told: string[] }> {
  const saved = isChecked(impor) ? await run.act((act) => findAccount(act, impor)) : null
  const account = saved && withDoubted(saved, impor)
  if (!account) return { account, told: [] }
  const told = [
    ...tellImpor(account, { ...impor, wilayah: run.wilayah }, isPage),
    ...formatAssumed(impor.susunan?.diandaikan ?? [], account.columns),
    ...(isPage ? [] : [...formatHold(impor), ...formatSecretRows(impor, account)]),
  ]
  return { account, told }
}

/** That a file's aid waits, and for what. */
export function formatHold({ susunan, tahap, tujuan, dihapus_pada, terdaftar_sejak }: Impor): string[] {
  if (!susunan?.ditahan || !isChecked({ tahap }) || tahap === 'ditarik') return []
  const why = dihapus_pada && susunan.ditahan === 'tanya' ? 'dihapus' : susunan.ditahan
  const misread = susunan.salah_kolom ? [say('berkas_ditahan.salah_kolom', { tujuan })] : []
  const unlisted = terdaftar_sejak && why === 'tanya' ? [say('berkas_ditahan.terdaftar')] : []
  const held = susunan.baris_ditahan && why !== 'diganti' ? 'baris' : tujuan
  return [say(`berkas_ditahan.${why}`, { tujuan: held }), ...unlisted, ...misread]
}

/** Which rows a village's own register has not taken, and where their people can go. */
export function formatSecretRows({ baris_rahasia }: Impor, account: Account | null): string[] {
  if (!baris_rahasia) return []
  const baris = baris_rahasia.map((one) => tellRow(account, one)).join(', ')
  return [say('register_desa.rahasia.baris', { baris }), sayText('masalah.desa.rahasia.langkah')]
}
