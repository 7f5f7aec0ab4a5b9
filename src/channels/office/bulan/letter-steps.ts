import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { BATCH_KINDS } from '../../../benefits/pengesahan/batch-kinds.ts'
import { KEGIATAN_PENGESAHAN, type KegiatanPengesahan } from '../../../benefits/pengesahan/pengesahan.ts'
import { findOfMonth, type PengesahanRow } from '../../../benefits/pengesahan/pengesahan-store.ts'
import { findSentLetter } from '../../../benefits/pengesahan/read-batch.ts'
import { readListed } from '../../../benefits/pengesahan/read-listed.ts'
import { countUnasked } from '../../../benefits/penyerahan/look-izin.ts'
import { closeOf, isOpen } from '../../../core/periode/periode.ts'
import { findPlace } from '../../../core/periode/periode-store.ts'
import {
  findEarliest,
  formatPeople,
  type Keadaan,
  type Month,
  type MonthStep,
  type People,
  pickKeadaan,
  sumOpen,
} from './bulan.ts'

/** One of the month's lists, frozen or not. */
interface List {
  kegiatan: KegiatanPengesahan
  batch: PengesahanRow | null
  /** Who is in it, or else ready for it. */
  people: People
  freezing: Exclude<Keadaan, 'ditunggu'>
  freezeBy: Date | null
  letterBy: Date | null
}

const PAGE = '/petugas/pengesahan'

/** Freezing, and a letter for each list. That of a disaster is shown only when there is one. */
export async function tellLetterSteps(act: Act, month: Month): Promise<MonthStep[]> {
  const lists: List[] = []
  for (const kegiatan of KEGIATAN_PENGESAHAN) {
    const list = await readList(act, month, kegiatan)
    if (list.freezeBy !== null || list.freezing !== 'kosong') lists.push(list)
  }
  const steps = [...(await tellConsent(act, lists)), tellFreezing(lists)]
  for (const list of lists) steps.push(await tellLetter(act, list))
  return steps
}

async function readList(act: Act, month: Month, kegiatan: KegiatanPengesahan): Promise<List> {
  const { kode_kabkota, periode } = month
  const { jenis, jalur, siap, jendela } = BATCH_KINDS[kegiatan]
  const tempat = await findPlace(act.tx, kode_kabkota)
  const batch = await findOfMonth(act, { kode_kabkota, periode, kegiatan })
  const { people: ready } = sumOpen(
    month,
    (one) => one.jenis === jenis && one.status === siap && jalur.includes(one.jalur),
  )
  const freezeBy = jendela && closeOf(jendela.beku, periode, tempat)
  const letterBy = jendela && closeOf(jendela.surat, periode, tempat)
  const list = { kegiatan, batch, people: batch ? await readListed(act, batch) : ready, freezeBy, letterBy }
  if (batch) return { ...list, freezing: 'selesai' }
  if (ready.length === 0) return { ...list, freezing: 'kosong' }
  if (jendela === null || isOpen(jendela.beku, act.now, tempat)) return { ...list, freezing: 'giliran' }
  return { ...list, freezing: freezeBy !== null && freezeBy <= act.now ? 'lewat' : 'nanti' }
}

/** Beyond the hand-over nobody can be protected, so protected people are asked first. */
async function tellConsent(act: Act, lists: readonly List[]): Promise<MonthStep[]> {
  const jumlah = act.luar.includes('kementerian') ? await countUnasked(act) : 0
  const step: MonthStep = {
    nama: say('bulan.izin'),
    href: '/petugas/izin',
    keadaan: 'giliran',
    kata: say('bulan.izin.kata', { jumlah }),
    oleh: say('bulan.izin.oleh'),
    tenggat: findFreezeBy(lists),
  }
  return jumlah > 0 ? [step] : []
}

function findFreezeBy(lists: readonly List[]): Date | null {
  const due = lists.filter(({ freezing }) => freezing === 'giliran' || freezing === 'nanti')
  return findEarliest(due.map(({ freezeBy }) => freezeBy))
}

function tellFreezing(lists: readonly List[]): MonthStep {
  const said = lists.map(({ kegiatan, people, freezing }) =>
    say(`bulan.beku.${freezing}`, {
      daftar: say(`bulan.daftar.${kegiatan}`),
      jumlah: formatPeople(people),
    }),
  )
  return {
    nama: say('bulan.beku'),
    href: PAGE,
    keadaan: pickKeadaan(Object.fromEntries(lists.map(({ freezing }) => [freezing, true]))),
    kata: said.join(' '),
    oleh: say('peran.kepala_opd'),
    isForHead: true,
    tenggat: findFreezeBy(lists),
  }
}

async function tellLetter(
  act: Act,
  { kegiatan, batch, people, freezing, letterBy }: List,
): Promise<MonthStep> {
  const step = {
    nama: say('bulan.surat', { daftar: say(`bulan.daftar.${kegiatan}`) }),
    href: batch ? `${PAGE}/${batch.pengesahan_id}` : PAGE,
    oleh: say('bulan.surat.oleh'),
  }
  if (!batch) {
    const isComing = freezing === 'giliran' || freezing === 'nanti'
    const kata = say(isComing ? 'bulan.surat.belum_beku' : 'bulan.surat.tanpa_daftar')
    return { ...step, kata, keadaan: isComing ? 'nanti' : freezing, tenggat: isComing ? letterBy : null }
  }
  const values = { jumlah: formatPeople(people), nomor: batch.nomor_surat ?? '' }
  if (batch.status !== 'beku')
    return { ...step, keadaan: 'selesai', kata: say('bulan.surat.disahkan', values), tenggat: null }
  if (letterBy !== null && letterBy <= act.now)
    return { ...step, keadaan: 'lewat', kata: say('bulan.surat.lewat'), tenggat: null }
  const stage = await findStage(act, batch)
  return {
    ...step,
    keadaan: 'giliran',
    kata: say(`bulan.surat.${stage}`, values),
    oleh: say(`bulan.surat.${stage}.oleh`),
    isForHead: stage !== 'tanda_tangan',
    tenggat: letterBy,
  }
}

async function findStage(act: Act, batch: PengesahanRow): Promise<'cetak' | 'tanda_tangan' | 'sahkan'> {
  if (batch.nomor_surat === null) return 'cetak'
  return (await findSentLetter(act, batch)) ? 'sahkan' : 'tanda_tangan'
}
