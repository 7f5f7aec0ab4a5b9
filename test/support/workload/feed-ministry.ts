import { MONTHLY } from '../../../src/measures/rencana/office-rates.ts'
import { decideMonth } from '../years/authorities.ts'
import { BUKTI } from '../years/life-events.ts'
import { HOME, PROGRAMS } from '../years/story.ts'
import { formatTable, type Resident } from './register.ts'
import { countIn, drawFamily, idOf, OPERATOR, upload, type World } from './world.ts'

/** The quotas have room for the imported recipients, and no more. */
export async function decideFirstMonth({ office, listed }: World): Promise<void> {
  for (const program of PROGRAMS)
    await office.post('ratna', 'kuota/recordKuota', {
      program,
      kode_kabkota: HOME,
      periode: office.periode,
      jumlah: listed.filter(({ aid }) => aid.includes(program)).length,
      dasar: 'SK 9/2026',
    })
  await decideMonth(office)
}

/** Where lists are decided here, aid stops only after a review. */
export async function feedReviews(world: World, month: number): Promise<void> {
  const { office } = world
  for (const head of drawStopped(world, month))
    await office.post(OPERATOR, `perkara/${office.newId()}/openKelayakan`, {
      individu_id: idOf(world, head),
      program: 'BPNT',
      sumber_kelayakan: 'lapangan',
      bukti: BUKTI,
    })
}

function drawStopped(world: World, month: number): Resident[] {
  return Array.from({ length: countIn(world, month, MONTHLY.stops) }).flatMap(() =>
    drawFamily(world, ({ aid, members }) => aid.includes('BPNT') && !members[0]?.slip).members.slice(0, 1),
  )
}

type Answer = Record<'nik' | 'status' | 'alasan', string>

/** An absent ministry lists the people whom it was handed. */
export async function feedListing(world: World): Promise<void> {
  await sendAnswer(world, 'DTKS', await listGranted(world, 'masuk_dtks'))
}

/** It grants their Sembako, and stops that of others. */
export async function feedAnswer(world: World, month: number): Promise<void> {
  const stops = drawStopped(world, month).map(({ nik }) => ({
    nik,
    status: 'TIDAK',
    alasan: 'Desil di atas batas',
  }))
  await sendAnswer(world, 'BPNT', [...(await listGranted(world, 'bansos')), ...stops])
}

async function listGranted({ office, residents }: World, jenis_usulan: string): Promise<Answer[]> {
  const handed = await office.query<{ individu_id: string }>(
    `select p.individu_id from perkara p join usulan u using (perkara_id, kode_kabkota)
     where p.status = 'dikirim' and u.jenis_usulan = $1`,
    jenis_usulan,
  )
  const nikList = handed.flatMap(({ individu_id }) => residents.get(individu_id)?.nik ?? [])
  return nikList.toSorted().map((nik) => ({ nik, status: 'YA', alasan: '' }))
}

async function sendAnswer(world: World, program_jawaban: string, rows: readonly Answer[]): Promise<void> {
  if (rows.length === 0) return
  await world.office.post('budi', 'jawaban/checkJawaban', {
    cakupan: 'sebagian',
    program_jawaban,
    wilayah: HOME,
    tanggal_jawaban: world.office.today,
    berkas_jawaban: await upload(world, formatTable(rows)),
  })
}
