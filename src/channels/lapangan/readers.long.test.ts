import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { createCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFindingsDesk } from '../../../test/support/aid/findings.ts'
import { beginCase } from '../../../test/support/acts/first-case.ts'
import { MET } from '../../../test/support/field/lapangan.ts'
import { act, createRegency, DESA, DESA_LAIN, type OfficerName } from '../../../test/support/regency.ts'
import { playSurvei } from '../../../test/support/measures/survei.ts'
import type { Act } from '../../platform/audit/act.ts'
import { KRITERIA_262 } from '../../core/penduduk/keluarga/keluarga.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { DWELLING } from '../../core/penduduk/hunian/rumah.ts'
import type { Step } from '../../core/perkara/steps.ts'
import { kejadian } from '../../intake/kejadian/steps.ts'
import { readFindings } from '../../benefits/penyerahan/read-findings.ts'
import { tellLife } from '../../benefits/penyerahan/read-rows.ts'
import { findKnown } from '../../benefits/program/facts/known.ts'
import { findAdvice, findPlaced, findTemuan } from '../../benefits/verifikasi/kunjungan/temuan-store.ts'
import {
  blocksFor,
  findFaults,
  type Isian,
  keepAsked,
} from '../../fieldwork/kiriman/instrumen/check-answers.ts'
import {
  type Blok,
  INSTRUMEN,
  type Jawaban,
  type Nilai,
  type Soal,
  type Tujuan,
} from '../../fieldwork/kiriman/instrumen/instrumen.ts'
import { NEEDS_ANSWERS } from '../../fieldwork/kiriman/instrumen/instrumen-akomodasi.ts'
import { judgeKiriman } from '../../fieldwork/kiriman/judge-kiriman.ts'
import { storeKiriman } from '../../fieldwork/kiriman/kiriman-store.ts'
import type { Kiriman } from '../../fieldwork/kiriman/protocol.ts'
import { formatDtsenTable, readDtsenRecords } from '../../benefits/penyerahan/dtsen/read-dtsen.ts'
import { DTSEN_HOME, DTSEN_MEMBERS } from '../../fieldwork/kiriman/instrumen/instrumen-dtsen.ts'

// Every answer has a reader: of two forms that differ in that answer alone, the office keeps something different.

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const desk = await createFindingsDesk(regency)

/** Everything that is encrypted, noted on its way. */
const encrypted: { table: string; text: string }[] = []
const { keystore } = regency.setara
const encryptField = keystore.encryptField.bind(keystore)
keystore.encryptField = (key, cell, plain) => {
  encrypted.push({ table: cell.table, text: plain.toString() })
  return encryptField(key, cell, plain)
}
after(() => Object.assign(keystore, { encryptField }))

/** These repeat a form as it came. To stand in them is not to be read. */
const ECHOES = ['kiriman', 'temuan', 'tindak_lanjut', 'audit']
const STORED = {
  hunian: 'distinct on (keluarga_id) h.* from hunian h order by keluarga_id, versi desc',
  perkara: 'jenis, jalur, status, kode_desa from perkara',
  verifikasi: 'hasil, kunjungan, jawaban from verifikasi',
  anggota: 'hubungan_keluarga from anggota_keluarga',
  individu: 'protection_level from individu',
  cacah: 'nomor from survei_cacah',
  tawaran: 'hasil from tawaran',
  akomodasi: 'count(*) from akomodasi',
  kiriman: 'status from kiriman',
}

const withoutIds = (value: unknown): string =>
  JSON.stringify(value).replaceAll(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|"created_at":"[^"]+"/g, '')

type Readings = Readonly<Record<string, string>>

/** What is stored and derived once the inbox has taken a form. All of it is undone afterwards. */
async function tryOut(
  who: OfficerName,
  kiriman: Kiriman,
  derive: (own: Act) => Promise<object> = () => Promise.resolve({}),
): Promise<Readings> {
  const undo = new Error('rolled back')
  let readings: Readings = {}
  const run = act(regency, who, async (own) => {
    const bytes = Buffer.from(JSON.stringify(kiriman))
    const arrival = { kiriman_id: kiriman.kiriman_id, bytes, ponsel: null, dari_berkas: false }
    const { terima_id } = await storeKiriman(own, arrival)
    encrypted.length = 0
    await judgeKiriman(own, terima_id)
    const stored = encrypted
      .filter(({ table }) => !ECHOES.some((echo) => table.startsWith(echo)))
      .map(({ text }) => withoutIds(text))
    for (const query of Object.values(STORED))
      stored.push(...(await sql.raw(`select ${query}`).execute(own.tx)).rows.map(withoutIds))
    const all = Object.entries({ stored: stored.toSorted(), ...(await derive(own)) })
    readings = Object.fromEntries(all.map(([name, value]) => [name, withoutIds(value)]))
    throw undo
  })
  await assert.rejects(run, undo)
  return readings
}

const TEXTS: Readonly<Record<string, readonly string[]>> = {
  nik: ['3201015507500001', '3201015507500002'],
  nik_anggota: ['3201014207800071', '3201014207800072'],
  no_kk: ['3201010101100001', '3201010101100002'],
  meteran: ['52100000001', '52100000002'],
  telepon: ['081234567890', '081234567891'],
  telepon_anggota: ['081234567890', '081234567891'],
}

function valuesOf({ nama, jenis, pilihan = [], batas = [0, 0] }: Soal): readonly Nilai[] {
  const options = pilihan.map(([nilai]) => nilai).toReversed()
  const points = [-6.481, -6.492].map((lintang) => ({ lintang: lintang - 0.0001, bujur: 106.8312 }))
  return {
    ya_tidak: [true, false],
    pilihan: options,
    banyak: nama === 'akomodasi' ? [['mudah']] : [[], options.slice(0, 1).map(String)],
    angka: [batas[0] + 1, batas[0] + 6],
    teks: TEXTS[nama] ?? ['Sumirah', 'Painem'],
    tanggal: ['2026-10-01', '2026-10-02'],
    desa: [DESA, DESA_LAIN],
    titik: points,
    foto: [],
  }[jenis]
}

/** Sound forms that differ in this question alone. A member's question is asked of the last member. */
function formsOf(blocks: readonly Blok[], blok: Blok, soal: Soal, base: Isian): Isian[] {
  const withAnswer = (form: Isian, nama: string, nilai: Nilai | undefined): Isian => {
    const set = (one: Jawaban): Jawaban => {
      const { [nama]: _, ...others } = one
      return nilai === undefined ? others : { ...others, [nama]: nilai }
    }
    const isOwn = blocks.some((one) => one.tiap_anggota && one.soal.some((each) => each.nama === nama))
    if (!isOwn) return { ...form, jawaban: set(form.jawaban) }
    return { ...form, anggota: form.anggota.map((one, n, all) => (n === all.length - 1 ? set(one) : one)) }
  }
  const given = { ...base.jawaban, ...base.anggota.at(-1) }
  const asking = Object.entries(soal.jika ?? {}).reduce((form, [nama, wanted]) => {
    if (nama === 'individu_id' || wanted.some((one) => one === (given[nama] ?? null))) return form
    if (nama === 'akomodasi') return form
    const [first = null] = wanted
    const isList = nama === 'aset' || nama === 'kesehatan'
    return withAnswer(form, nama, isList ? [String(first)] : (first ?? undefined))
  }, base)
  // somebody else has it too, so that the last member may or may not
  const [first, ...others] = asking.anggota
  const named = { ...asking, anggota: [{ ...first, [soal.nama]: valuesOf(soal)[0] ?? '' }, ...others] }
  return [undefined, ...valuesOf(soal)]
    .map((nilai) => keepAsked(blocks, withAnswer(blok.siapa ? named : asking, soal.nama, nilai)))
    .filter((form) => findFaults(blocks, form).length === 0)
}

/** The questions of a purpose after whose change these readings stay the same. */
async function findUnread(
  tujuan: Tujuan,
  baseOf: (soal: Soal) => Isian | null,
  read: (form: Isian) => Promise<Readings>,
  readersOf: (nama: string) => readonly string[] = () => ['stored'],
): Promise<string[]> {
  const blocks = blocksFor(INSTRUMEN, tujuan)
  const known = new Map<string, Readings>()
  const readOnce = async (form: Isian): Promise<Readings> => {
    const readings = known.get(JSON.stringify(form)) ?? (await read(form))
    if (known.size === 0) assert.deepEqual(await read(form), readings, 'the same form reads the same')
    known.set(JSON.stringify(form), readings)
    return readings
  }
  const unread: string[] = []
  for (const blok of blocks)
    for (const soal of blok.soal) {
      const base = baseOf(soal)
      // a photo is no answer: it travels beside them
      if (base === null || soal.jenis === 'foto') continue
      const [one, other] = formsOf(blocks, blok, soal, base)
      assert.ok(one && other, `${soal.nama} has two sound answers`)
      const [before, now] = [await readOnce(one), await readOnce(other)]
      const deaf = readersOf(soal.nama).filter((reader) => before[reader] === now[reader])
      unread.push(...deaf.map((reader) => `${soal.nama}: ${reader}`))
    }
  return unread
}

const NEWCOMER = { nama_lengkap: 'Karti', jenis_kelamin: 'P', umur: 71, hubungan_keluarga: 7 }

/** What a visit says about who belongs to the family goes to the verifikator. */
const isFinding = ({ nama, jika }: Soal): boolean =>
  jika?.['individu_id'] !== undefined || nama === 'sejak' || nama === 'pindah_ke'

/** What else a form must answer for these questions to be changed alone. */
const NEEDED: Readonly<Record<string, Jawaban>> = {
  hasil: { cara: 'telepon' },
  rekomendasi: { alasan: 'Dilihat sendiri.' },
  setuju_titik: { titik: { lintang: -6.48231, bujur: 106.83117 } },
}

/** The houses that the next visitor and the map are given. */
async function readPlaces(own: Act): Promise<{ place: unknown[] }> {
  return { place: (await findPlaced(own, DESA, 10)).map(({ isi }) => isi.titik) }
}

function readersOfVisit(nama: string): readonly string[] {
  if ([...DTSEN_HOME.soal, ...DTSEN_MEMBERS.soal].some((one) => one.nama === nama)) return ['dtsen']
  const isFact = [
    ...KRITERIA_262,
    ...DWELLING,
    'pekerjaan',
    'kelas',
    'hamil_bulan',
    'sakit_menahun',
  ].includes(nama)
  if (isFact || nama.startsWith('sulit_')) return ['stored', 'rules', 'handOver']
  const others: Readonly<Record<string, readonly string[]>> = {
    kesehatan: ['stored', 'rules', 'handOver'],
    // it only opens the questions about needs
    kebutuhan: [],
    kesulitan_anak: ['found'],
    // visit-page.long.test.ts has a sender whom it excludes
    pengirim_boleh_baca: ['found'],
    pendidikan: ['stored', 'handOver'],
    rekomendasi: ['advice', 'handOver'],
    alasan: ['advice'],
    setuju_titik: ['place'],
    titik: ['place', 'handOver'],
  }
  return others[nama] ?? ['stored']
}

test('each answer of a visit reaches the register, and its facts reach the rules and the hand-over', async () => {
  const { keluarga_id, members, home, make } = await desk.begin('Pak Dibaca', 'Bu Dibaca')
  const { perkara_id = '', individu_id = '' } = members[1] ?? {}
  const derive = async (own: Act) => {
    const known = await findKnown(own, { keluarga_id, kode_kabkota: '3201' }, '2026-11')
    const item = { perkara_id, individu_id, jenis: 'usulan', hasPlace: true }
    const life = tellLife(await findFakta(own, individu_id), '2026-11-10')
    const fakta = await findFakta(own, individu_id)
    const typed = {
      ...item,
      fakta,
      keluarga_id,
      kode_desa: DESA,
      no_kk: null,
      hubungan_keluarga: 3,
      family: 1,
    }
    return {
      rules: [known?.hunian, known?.people.get(individu_id)].map((row) => ({
        ...row,
        sumber: 0,
        tanggal_sumber: 0,
      })),
      handOver: [life, ...(await readFindings(own, '3201', [item])).values()],
      dtsen: formatDtsenTable(await readDtsenRecords(own, [typed], '2026-11-10')),
      advice: [...(await findAdvice(own, [{ perkara_id, individu_id, kode_desa: DESA }])).values()],
      found: (await findTemuan(own, { keluarga_id, kode_desa: DESA })).map(({ isi }) => isi.anggota),
      ...(await readPlaces(own)),
    }
  }
  const asking = { akomodasi: ['pendamping', 'sendirian'], terpenuhi: [], dijawab_sendiri: true }
  const baseOf = (soal: Soal) => {
    if (NEEDS_ANSWERS.includes(soal.nama))
      return { jawaban: { ...MET, kebutuhan: true }, anggota: [home[0] ?? {}, { ...home[1], ...asking }] }
    if (soal.nama === 'bidang_usaha')
      return { jawaban: MET, anggota: [home[0] ?? {}, { ...home[1], kedudukan: 1 }] }
    return isFinding(soal) ? null : { jawaban: { ...MET, ...NEEDED[soal.nama] }, anggota: home }
  }
  const read = (form: Isian) => tryOut('asep', make({ ...form, versi: INSTRUMEN.versi }), derive)
  assert.deepEqual(await findUnread('kunjungan', baseOf, read, readersOfVisit), [])
})

test('each answer about a newcomer or a leaver fills the form that the verifikator opens', async () => {
  let count = 0
  const leaver = { individu_id: randomUUID(), keberadaan: 'pindah' }
  const baseOf = (soal: Soal): Isian | null => {
    if (!isFinding(soal)) return null
    return { jawaban: MET, anggota: [soal.jika?.['individu_id']?.includes(null) ? NEWCOMER : leaver] }
  }
  async function read({ jawaban, anggota: [found = {}] }: Isian): Promise<Readings> {
    const { home, ids, make, links } = await desk.begin(`Bu Temuan ${String.fromCharCode(65 + count++)}`)
    const anggota = 'individu_id' in found ? [{ ...found, individu_id: ids[0] ?? '' }] : [...home, found]
    await desk.phone.send(make({ versi: INSTRUMEN.versi, jawaban, anggota }))
    const [href = ''] = await links()
    return { form: withoutIds((await desk.openForm(href)).filled) }
  }
  assert.deepEqual(await findUnread('kunjungan', baseOf, read, () => ['form']), [])
})

interface Work {
  who: OfficerName
  base: Isian
  /** Prepares a task, unless the list has one anyway. */
  prepare: () => Promise<unknown>
}

const OTHERS: Readonly<Record<Exclude<Tujuan, 'kunjungan'>, Work>> = {
  wawancara: {
    who: 'wayan',
    base: { jawaban: { setuju: true, tanpa_tempat_tinggal: false, kesimpulan: 'lolos' }, anggota: [] },
    prepare: () => createCase(regency, 'Bu Diundi', 'qa'),
  },
  cacah: {
    who: 'ayu',
    base: { jawaban: { nomor: 1, penghuni: 'dihuni', nama_kepala: 'Karto', alamat: 'Gang 1' }, anggota: [] },
    prepare: () => playSurvei({ regency, periode: '2026-11' }, 2),
  },
  bencana: {
    who: 'asep',
    base: { jawaban: { kode_desa: DESA }, anggota: [{ nama_lengkap: 'Mak Iyah' }] },
    prepare: () => beginCase(regency, kejadian, kejadian.steps[0] as Step, 'Banjir'),
  },
  usulan: {
    who: 'asep',
    base: { jawaban: { kode_desa: DESA, alamat: 'Gubuk' }, anggota: [NEWCOMER] },
    prepare: () => Promise.resolve(),
  },
  tawaran: {
    who: 'asep',
    base: { jawaban: { hasil_tawaran: 'diusulkan', alamat: 'Gubuk' }, anggota: [NEWCOMER] },
    prepare: () => playSurvei({ regency, periode: '2026-10' }, 8),
  },
}

for (const [tujuan, { who, base, prepare }] of Object.entries(OTHERS) as [Tujuan, Work][])
  test(`each answer for the purpose ${tujuan} is kept`, async () => {
    await prepare()
    const { daftar_id, hari: tanggal, tugas, usulan } = await (await desk.openPhone(who)).download()
    const { sasaran } =
      [...tugas, ...(usulan?.tugas ?? [])].find((one) => one.sasaran.tujuan === tujuan) ?? assert.fail()
    const fixed = { nomor: 1, versi: INSTRUMEN.versi, daftar_id, sasaran, tanggal, foto: [] }
    const read = (form: Isian) => tryOut(who, { ...fixed, ...form, kiriman_id: randomUUID() }, readPlaces)
    const baseOf = ({ nama }: Soal) => ({ ...base, jawaban: { ...base.jawaban, ...NEEDED[nama] } })
    const readersOf = (nama: string) => (nama.endsWith('titik') ? ['place'] : ['stored'])
    assert.deepEqual(await findUnread(tujuan, baseOf, read, readersOf), [])
  })
