import { sql } from 'kysely'
import { findPhones, SILENT_DAYS, INBOX } from './look-kiriman.ts'
import { listConfirmable } from '../../records/individu/public.ts'
import { type Work, defineWork, dueAfter } from '../../core/work/work.ts'
import { SETTLERS, SENDERS } from './roles.ts'
import { maySettleSql, supervisedSql } from './settle-kiriman.ts'
import { findWaitingFindings } from './findings/look-findings.ts'

/** Without the deaths that already wait as reported ones. */
export const findingsWork: Work = defineWork('temuan', {
  cost: { kind: 'perubahan', class: 'task', unit: 'family', minutes: 5 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: INBOX,
  async waiting(act, reader) {
    const findings = await findWaitingFindings(act, reader)
    const deaths = findings.some(({ jenis }) => jenis === 'meninggal')
      ? await listConfirmable(act, reader)
      : []
    return findings
      .filter(
        ({ jenis, individu_id }) =>
          jenis !== 'meninggal' || !deaths.some((one) => one.individu_id === individu_id),
      )
      .map(({ tenggat, individu_id }) => ({ due: tenggat, individu_id }))
  },
})

export const heldWork: Work = defineWork('kiriman', {
  cost: { kind: 'berkas', class: 'task', unit: 'family', minutes: 5 },
  owners: SETTLERS,
  whenLate: ['kepala_opd'],
  href: INBOX,
  waiting: (
    act,
    reader,
  ) => sql`select k.tenggat as due, k.waktu as since, k.kode_wilayah as kode_desa from kiriman k
    where k.tenggat is not null and ${supervisedSql(act)} and ${reader === 'owner' ? maySettleSql(act) : sql`true`}`,
})

export const phonesWork: Work = defineWork('ponsel', {
  cost: { kind: 'kantor', class: 'task', unit: 'office', minutes: 5 },
  owners: SETTLERS,
  whenLate: ['kepala_opd'],
  href: INBOX,
  waiting: async (act) =>
    (await findPhones(act))
      .filter(({ isSilent }) => isSilent)
      .map(({ days, nama }) => ({ due: dueAfter(act.now, SILENT_DAYS + 3 - days), subject: nama })),
})

export const returnedWork: Work = defineWork('dikembalikan', {
  cost: { kind: 'berkas', class: 'opportunity', unit: 'family', minutes: 2 },
  owners: SENDERS,
  whenLate: [],
  href: INBOX,
  undated: 'It is news for a week. The visit keeps the deadline of its case.',
  waiting: ({ actor }) => sql`select null::timestamptz as due from kiriman k
    where k.petugas_id = ${actor.petugas_id} and k.status = 'dikembalikan' and k.selesai_pada > jam() - interval '7 days'`,
})
