import { sql } from 'kysely'
import { type Asked, openPertolongan } from '../../../src/intake/pertolongan/open-pertolongan.ts'
import { listPertolongan, type Pertolongan } from '../../../src/intake/pertolongan/pertolongan-store.ts'
import { act, DESA, type Regency } from '../regency.ts'
import { READING_PAGE } from '../../../src/intake/pertolongan/pertolongan.ts'

/** The open requests for help, as the system reads them. */
export function listRequests(regency: Regency): Promise<Pertolongan[]> {
  return act(regency, 'sistem', (own) => listPertolongan(own, sql`selesai is null order by pertolongan_id`))
}

/** The open request that has these words. */
export async function findRequest(regency: Regency, kata: string): Promise<Pertolongan | undefined> {
  return (await listRequests(regency)).find(({ content }) =>
    content.pesan.some((one) => one.kata.includes(kata)),
  )
}

/** Asks for a call-back from Pondok Rajeg, unless `asked` says otherwise. Returns the id of the request, or ''. */
export async function askForHelp(
  regency: Regency,
  kata: string,
  asked: Partial<Asked> = {},
): Promise<string> {
  const usual = { kanal: 'sms', telepon: '62800000900', bahasa: 'id', kode_wilayah: DESA } as const
  await openPertolongan(regency.setara, { ...usual, kata, ...asked })
  return (await findRequest(regency, kata))?.pertolongan_id ?? ''
}

/** The inbox, followed by each thread that it or the day's batch lists. */
export async function readInbox(open: (path: string) => Promise<{ body: string }>): Promise<string> {
  const { body } = await open('/petugas/pertolongan')
  const pages = [body]
  if (body.includes(READING_PAGE)) pages.push((await open(READING_PAGE)).body)
  for (const path of pages.join().match(/\/petugas\/pertolongan\/\w+\?pertolongan_id=[\w-]+/g) ?? [])
    pages.push((await open(path)).body)
  return pages.join('\n')
}
