import { addDays } from '../../../../platform/lib/date.ts'
import { endOfDate } from '../../../../core/periode/wib.ts'
import type { Officer, WaitingItem } from '../client.ts'
import type { Stage } from '../stage.ts'

/** Officers leave nothing to the visitor that is later than this. */
const DAYS_LATE = 2

export function isOverdue({ hari }: Stage, due: Date | null): boolean {
  return due !== null && due < endOfDate(addDays(hari, -DAYS_LATE))
}

export async function listOverdue(stage: Stage, officer: Officer, source: string): Promise<WaitingItem[]> {
  return (await officer.listWork(source)).filter(({ due }) => isOverdue(stage, due))
}

/** The work that no other scene does. What is in time stays for the visitor. */
export async function catchUp(stage: Stage): Promise<void> {
  await judgePairs(stage)
  await referBlocked(stage)
  await callClients(stage)
  await askSealedPayees(stage)
}

/** Both verifiers go by what the pair's page has counted. */
async function judgePairs(stage: Stage): Promise<void> {
  const { verifikator, verifikator_lain } = stage.team
  for (const source of ['penerima_mirip', 'telaah'])
    for (const { href } of await listOverdue(stage, verifikator, source)) {
      const isSame = String(await verifikator.download(href)).includes('sangat mungkin satu orang')
      const said = { pasangan_id: href.split('/').at(-1), putusan: isSame ? 'sama' : 'beda' }
      await verifikator.act('pasangan', 'judgePasangan', href, said)
      if (isSame) await verifikator_lain.act('pasangan', 'judgePasangan', `${href} kedua`, said)
    }
}

/** Those whose aid waits for a NIK are referred to their villages. */
async function referBlocked({ team: { verifikator }, kode_kabkota }: Stage): Promise<void> {
  const blocked = [
    ...(await verifikator.listWork('terhalang_rujuk')),
    ...(await verifikator.listWork('terhalang')),
  ]
  if (blocked.length === 0) return
  const form = String(
    await verifikator.download(`/petugas/anomali/referTerhalang?kode_kabkota=${kode_kabkota}`),
  )
  const daftar_rujukan = /name="daftar_rujukan"[^>]* value="([^"]+)"/.exec(form)?.[1]
  if (daftar_rujukan)
    await verifikator.act('anomali', 'referTerhalang', daftar_rujukan, { kode_kabkota, daftar_rujukan })
}

/** The companion's clients confirm that she has acted for them. */
async function callClients(stage: Stage): Promise<void> {
  const { verifikator_lain } = stage.team
  for (const { href } of await listOverdue(stage, verifikator_lain, 'panggilan')) {
    const said = { perkara_id: href.split('/').at(-1), cara: 'kunjungan', hasil: 'sesuai' }
    await verifikator_lain.act('panggilan', 'recordPanggilan', href, said)
  }
}

/** Each is asked about her money, and if a question is left, about her household. */
async function askSealedPayees({ team, hari }: Stage): Promise<void> {
  for (const officer of [team.verifikator, team.verifikator_lain])
    for (const jawaban_penerima of ['uang_aman', 'serumah'])
      for (const { individu_id } of await officer.listWork('tanya_dilindungi')) {
        const name = `${individu_id} ${jawaban_penerima} ${hari}`
        await officer.act('penerima_dilindungi', 'recordJawabanPenerima', name, {
          individu_id,
          jawaban_penerima,
        })
      }
}
