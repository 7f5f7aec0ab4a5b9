import { NATIONAL_PROGRAMS } from '../../../../core/aturan/daerah.ts'
import { hashText, Random } from '../../random.ts'
import { forEachCase, type Officer, type WaitingItem } from '../client.ts'
import type { Saga, Stage } from '../stage.ts'
import { catchUp, isOverdue } from './overdue.ts'

// Officers work off what their own inboxes show, the earliest deadline first. The last items of a kind stay for the visitor,
// unless they are overdue.

const LEFT = 2
const BUKTI = 'Dicocokkan dengan KK dan KTP.'
/** Those whom a visit has found poor are ranked up to this decile. */
const HIGHEST_DESIL = 5

/** What can't wait: the protected get their officer, and a death that only the civil registry reports is checked. */
export async function doUrgent({ team, hari }: Stage): Promise<void> {
  for (const name of ['verifikator', 'verifikator_lain'] as const)
    if ((await team[name].listWork('penanggung')).length > 0)
      await team[name].act('penanggung', 'acceptProtected', `${name} ${hari}`, {})
  for (const { individu_id } of await team.lapangan.listWork('kematian'))
    await team.lapangan.act('individu', 'tellKematian', `${individu_id} ${hari}`, {
      individu_id,
      arah: 'hidup',
      sumber: 'kunjungan',
      bukti: 'Ditemui sendiri di rumahnya.',
    })
}

export async function clearDesks(saga: Saga): Promise<void> {
  await catchUp(saga)
  await decideDifferences(saga, saga.team.verifikator_lain)
  await answerFindings(saga)
  await rankNewcomers(saga)
  await saga.waitForJobs?.()
  await confirmAllNotes(saga)
}

export async function confirmAllNotes(saga: Saga): Promise<void> {
  // a note about an unsettled family comes up only when an earlier one is confirmed
  for (let round = 0; round < 2; round++) {
    await confirmNotes(saga, saga.team.kepala, 'catatan_kepala_opd')
    await confirmNotes(saga, saga.team.verifikator, 'catatan_verifikator')
    await saga.waitForJobs?.()
  }
}

async function listTaken(
  stage: Stage,
  officer: Officer,
  source: string,
  left = LEFT,
): Promise<WaitingItem[]> {
  const items = await officer.listWork(source)
  return items.filter(({ due }, at) => at < items.length - left || isOverdue(stage, due))
}

/** The demo's files differ from the register by their typing errors, so the register stands. */
async function decideDifferences(stage: Stage, officer: Officer): Promise<void> {
  for (const item of await listTaken(stage, officer, 'beda_kolom', 1)) {
    const form = (await officer.download(item.href)).toString()
    const kumpulan_id = readQuery(item, 'kumpulan_id')
    await officer.act('beda', 'decideKolom', kumpulan_id, {
      kumpulan_id,
      undian_id: /name="undian_id"[^>]* value="([^"]+)"/.exec(form)?.[1],
      putusan_kolom: 'diabaikan',
      bukti: BUKTI,
    })
  }
  for (const item of await listTaken(stage, officer, 'beda')) {
    const id = readQuery(item, 'cari')
    await officer.act('beda', 'decideBeda', id, {
      beda_dipilih: [id],
      putusan_beda: 'diabaikan',
      bukti: BUKTI,
    })
  }
}

/** Those of the regency's own aid stay open: the tour shows them. */
async function answerFindings(stage: Stage): Promise<void> {
  const { verifikator_lain: first, kepala } = stage.team
  const items = [
    ...(await first.listWork('temuan_bayar')),
    ...(await listTaken(stage, first, 'tanya_penyalur', 1)),
  ]
  for (const item of new Map(items.map((one) => [one.href, one])).values()) {
    const program = NATIONAL_PROGRAMS.find((one) => item.href.includes(`/${one}/temuan`))
    // a visitor of the tour may have reported a payment as missing, and that is answered case by case
    if (program === undefined || readQuery(item, 'jenis') === 'tidak_sampai') continue
    for (const officer of [first, kepala])
      await officer.act('pembayaran', 'resolveTemuan', item.href, {
        program,
        periode: readQuery(item, 'periode'),
        jenis_temuan: readQuery(item, 'jenis'),
        jawaban_temuan: 'dibawa',
        keterangan_temuan: 'Bank sudah disurati, dan diminta menjawab bulan ini.',
      })
  }
}

/** Pusdatin ranks the families whose decile is overdue. */
async function rankNewcomers({ team: { pusdatin }, hari }: Stage): Promise<void> {
  const due = (await pusdatin.listUnranked()).filter(({ tenggat }) => tenggat <= hari)
  await forEachCase(due, ({ individu_id }) =>
    pusdatin.act('desil', 'rankKeluarga', individu_id, {
      individu_id,
      desil: 1 + new Random(hashText(individu_id)).int(HIGHEST_DESIL),
      sumber_desil: 'DTSEN',
    }),
  )
}

async function confirmNotes(stage: Stage, officer: Officer, source: string): Promise<void> {
  const catatan_dipilih = (await listTaken(stage, officer, source)).map((item) => readQuery(item, 'cari'))
  if (catatan_dipilih.length > 0)
    await officer.act('catatan_bantuan', 'confirmCatatan', catatan_dipilih.join(), { catatan_dipilih })
}

export function readQuery({ href }: WaitingItem, name: string): string {
  return new URLSearchParams(href.split('?')[1]).get(name) ?? ''
}
