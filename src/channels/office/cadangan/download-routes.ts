import type { FastifyInstance, FastifyReply } from 'fastify'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { SINGLE_FILE_ENDING } from '../../../platform/cadangan/single-file.ts'
import { findOwnVillageIn } from '../../../platform/db/installation/installation-store.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { requireRole } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { formatVillageName } from '../../../core/export/letterhead.ts'
import { recordExport, requireSigned } from '../../../core/export/sign-export.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { BackupDownload, OfficeDeps } from '../frame/office.ts'
import { addSignedRoutes } from '../lists/export-routes.tsx'
import { withSignature } from '../lists/with-signature.ts'

export const BACKUP_DOWNLOAD = '/petugas/cadangan/unduh'

/** Only a village downloads its backup. A regency's data and keys never lie in one place. */
export function addBackupDownload(scope: FastifyInstance, deps: OfficeDeps): void {
  const { makeBackup } = deps
  if (makeBackup)
    addSignedRoutes(scope, BACKUP_DOWNLOAD, {}, (_, reply) => sendBackup(reply, deps, makeBackup))
}

function sendBackup(
  reply: FastifyReply,
  deps: OfficeDeps,
  makeBackup: () => Promise<BackupDownload>,
): Promise<FastifyReply> {
  const actor = requireRole(reply.request, ['admin_kabkota'])
  return withSignature(reply, deps, {
    async take(peristiwa_id) {
      const { identity, kode_kabkota } = await runAct(deps, actor, (act) =>
        requireSignedBackup(act, peristiwa_id),
      )
      // outside the transactions, which may not wait, and before the log says that a file left
      const made = await makeBackup()
      await runAct(deps, actor, (act) => recordExport(act, identity, kode_kabkota))
      return { ...made, name: identity.nama }
    },
    async send({ body, name, recordSent }) {
      reply.raw.once('finish', () => {
        recordSent().catch((err: unknown) => reply.log.error({ err }, 'gagal'))
      })
      return sendDownload(reply, { name, type: 'application/octet-stream', body })
    },
  })
}

async function requireSignedBackup(
  act: Act,
  peristiwa_id: string,
): Promise<{ identity: { peristiwa_id: string; nama: string }; kode_kabkota: string }> {
  const kode_desa = await findOwnVillageIn(act.tx)
  if (kode_desa === null) throw new Problem('halaman.tidak_ada')
  const village = formatVillageName(kode_desa).toLowerCase().replace(/\W+/g, '-')
  const nama = `cadangan-${village}-${dateOf(act.now)}${SINGLE_FILE_ENDING}`
  await requireSigned(act, { peristiwa_id, nama }, { nama, from: '/petugas' })
  return { identity: { peristiwa_id, nama }, kode_kabkota: kode_desa.slice(0, 4) }
}
