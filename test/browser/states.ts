import type { FastifyInstance } from 'fastify'
import type { BrowserContext, Page } from 'playwright-core'
import { fillQuestions, type FormAnswers, Reader } from '../support/browser.ts'
import { storeFigures } from '../support/measures/figures.ts'
import { DESA, type Regency } from '../support/regency.ts'
import { createTickets, type Tickets } from './tickets.ts'

/** What a test needs to open pages: the URL of the program, and cases to look at. */
export interface Guide {
  base: string
  tickets: Tickets
}

export const USUL_UJI: FormAnswers = {
  untuk: { untuk: 'keluarga' },
  minta: { minta: 'masuk_dtks' },
  tempat: { kode_desa: DESA, alamat_jenis: 'tidak_tetap', alamat: 'Dekat pasar' },
  nama: { nama_lengkap: 'Sariyem' },
  lahir: { hari: '17', bulan: '8', tahun: '1951', umur: '' },
  kelamin: { kelamin: 'P' },
  punya_nik: { punya_nik: 'belum' },
  bukti: { bukti: ['surat_lembaga', 'dua_saksi'] },
  ibu: { nama_ibu_kandung: '' },
  keadaan: { keadaan: ['lantai_tanah'] },
  kesulitan: { kesulitan: ['berjalan'] },
  cara: { cara: [], cerita: '' },
  kabar: { telepon: '' },
}

const SANGGAH_UJI: FormAnswers = {
  alasan: { alasan: 'aset' },
  tempat: { kode_desa: DESA, alamat: '' },
  nama: { nama_lengkap: 'Karto' },
  lahir: { hari: '', bulan: '', tahun: '' },
  cerita: { cerita: 'Ada dua mobil.' },
  pelapor: { nama_pelapor: 'Wagimin', telepon: '' },
}

const ADUAN_UJI: FormAnswers = {
  jenis: { jenis: 'potongan' },
  tempat: { kode_desa: DESA },
  cerita: { cerita: 'Bantuan dipotong Rp50.000.' },
}

const FORMS = Object.entries({ '/usul': USUL_UJI, '/sanggah': SANGGAH_UJI, '/aduan': ADUAN_UJI })
export const FORM_STEPS: readonly string[] = FORMS.flatMap(([dasar, isi]) => [
  dasar,
  ...Object.keys(isi).map((nama) => `${dasar}/${nama}`),
])

export async function fillForms(app: FastifyInstance): Promise<Reader> {
  const filled = new Reader(app)
  for (const [dasar, isi] of FORMS) {
    await filled.post(`${dasar}/mulai`)
    for (const [nama, fields] of Object.entries(isi)) await filled.post(`${dasar}/${nama}`, fields)
  }
  return filled
}

/**
 * Prepares forms that are filled in but not sent, one sent form, and a case of each kind, for the pages that need
 * them.
 */
export async function preparePages(app: FastifyInstance, regency: Regency) {
  const filled = await fillForms(app)
  const sent = new Reader(app)
  await fillQuestions(sent, '/usul', { ...USUL_UJI, nama: { nama_lengkap: 'Ponirah' } })
  await insertAngka(regency)
  await storeFigures(regency, '2026-10')
  await insertRancangan(regency)
  return { filled: filled.cookieHeader(), sent: sent.cookieHeader(), tickets: await createTickets(regency) }
}

/** Two finished months, with numbers of some places. */
async function insertAngka({ testDb }: Regency): Promise<void> {
  await testDb.owner.query(
    `insert into angka (periode, hal, kode_wilayah, jumlah, kode_kabkota)
     select p, h, k, 100 * m + 10 * n, rpad(k, 4, '0')
     from unnest(array['2026-09', '2026-10']) as p,
       unnest(array['terdaftar', 'penerima.BPNT', 'masuk', 'tidak', 'tidak.mampu', 'individu_awal', 'diperbarui'])
         with ordinality as g (h, m),
       unnest(array['', '32', '3201', '3202', '33', '3301', '51', '5103']) with ordinality as r (k, n)`,
  )
}

/** A change of a programme that is open to comments. */
async function insertRancangan({ testDb, petugas }: Regency): Promise<void> {
  const dampak = [{ title: 'Dampaknya', columns: ['Wilayah', 'Baru'], rows: [['Kabupaten Bogor', '40']] }]
  await testDb.owner.query(
    `insert into rancangan (rancangan_id, program, angka_baru, sebab, dampak, mulai, sampai, petugas_id)
     values ($1, 'BPNT', 'peringkat tertinggi: dari 4 menjadi 5', 'Harga beras naik.', $2, '2027-01-01', '2026-12-20', $1)`,
    [petugas.ratna, JSON.stringify(dampak)],
  )
}

/** Copies a reader's cookies into a browser. */
export async function useCookies(context: BrowserContext, base: string, cookieHeader: string): Promise<void> {
  const pairs = cookieHeader.split('; ').filter((pair) => pair.startsWith('isian_'))
  await context.addCookies(
    pairs.map((pair) => {
      const [name = '', value = ''] = pair.split('=')
      return { name, value, url: base }
    }),
  )
}

type Visit = (page: Page, guide: Guide) => Promise<unknown>
const at =
  (path: string): Visit =>
  (page, { base }) =>
    page.goto(base + path)

/** Sends the last form of the page, and waits for the next page. */
export async function submit(page: Page, form = 'main form'): Promise<void> {
  await Promise.all([page.waitForEvent('framenavigated'), page.click(`${form} button`)])
  await page.waitForLoadState('load')
}

/** Opens a case with ticket and PIN in the form. */
const open =
  (which: keyof Tickets): Visit =>
  async (page, guide) => {
    const { tiket, pin } = guide.tickets[which]
    await at('/kasus')(page, guide)
    await page.fill('#tiket', tiket)
    await page.fill('#pin', pin ?? '')
    await submit(page)
  }

const CHECK_OF_VILLAGE = '/cek?wilayah=3201011003'

/** Each kind of page, with the steps that open it. */
export const PAGE_STATES: Readonly<Record<string, Visit>> = {
  depan: at('/'),
  kemudahan: at('/kemudahan'),
  tempat: at('/cek'),
  'tempat-galat': at('/cek?di=32&wilayah='),
  desa: async (page, guide) => {
    await at('/cek')(page, guide)
    await page.fill('#cari', 'sukamaju')
    await submit(page, 'form[method=post]')
  },
  cek: at(CHECK_OF_VILLAGE),
  'cek-galat': async (page, guide) => {
    await at(CHECK_OF_VILLAGE)(page, guide)
    await submit(page)
  },
  'cek-petugas-galat': async (page, guide) => {
    await at('/cek/petugas?sebab=tanpa_tanggal&wilayah=3201011003')(page, guide)
    await submit(page)
  },
  jawaban: async (page, guide) => {
    await at(CHECK_OF_VILLAGE)(page, guide)
    await page.fill('#nama_lengkap', 'Sariyem')
    await page.fill('#tanggal_lahir-hari', '7')
    await page.fill('#tanggal_lahir-bulan', '3')
    await page.fill('#tanggal_lahir-tahun', '1961')
    await submit(page)
  },
  kasus: at('/kasus'),
  'kasus-galat': async (page, guide) => {
    await at('/kasus')(page, guide)
    await submit(page)
  },
  'kasus-hasil': open('ditolak'),
  'kasus-keberatan': open('keberatan'),
  'kasus-kurang': open('kurang'),
  'kasus-penyanggah': open('penyanggah'),
  'kasus-sasaran': open('sasaran'),
  'kasus-aduan': open('aduan'),
  'kasus-foto-galat': async (page, guide) => {
    await PAGE_STATES['kasus-kurang']?.(page, guide)
    await page.click('details:has(#foto) summary')
    await submit(page, 'form:has(#foto)')
  },
  'kasus-rujukan': async (page, guide) => {
    await PAGE_STATES['kasus-kurang']?.(page, guide)
    await page.click('form[action$="/kasus/rujukan"] button')
  },
  'kasus-pendamping': async (page, guide) => {
    await PAGE_STATES['kasus-kurang']?.(page, guide)
    await page.click('details:has(form[action$="/kasus/pendamping"]) summary')
  },
  surat: at('/surat'),
  'surat-palsu': at('/surat?isi=x&tanda=x'),
  'kasus-surat': async (page, guide) => {
    await PAGE_STATES['kasus-sasaran']?.(page, guide)
    await page.click('details:has(form[action$="/kasus/surat"]) > summary')
    await submit(page, 'form[action$="/kasus/surat"]')
  },
  bulan: at('/bulan/2026-11'),
  daftar: at('/daftar'),
  'daftar-tutup': at('/daftar?wilayah=3201011003'),
  'daftar-buka': at('/daftar?wilayah=3202011001'),
  'tidak-ada': at('/x'),
  bantuan: at('/bantuan'),
  'bantuan-topik': at('/bantuan/cara-kerja'),
  'bantuan-data': at('/bantuan/data'),
  'bantuan-mudah': at('/bantuan/mudah/hak'),
  'bantuan-jadwal': at('/bantuan/jadwal'),
  'bantuan-kantor': at('/bantuan/kantor/desa?wilayah=3201011003'),
  rancangan: at('/rancangan'),
  'rancangan-galat': async (page, guide) => {
    await at('/rancangan')(page, guide)
    await submit(page)
  },
  angka: at('/angka/2026-10'),
  'angka-provinsi': at('/angka/2026-10/32'),
  aksesibilitas: at('/bantuan/aksesibilitas'),
  petugas: at('/petugas/masuk'),
  luring: at('/luring'),
  kunjungi: at('/kunjungi'),
  'kunjungi-galat': async (page, guide) => {
    await at('/kunjungi')(page, guide)
    await page.fill('#desa', 'sukamaju')
    await submit(page)
  },
  usul: at('/usul'),
  'usul-untuk': at('/usul/untuk'),
  'usul-desa': at('/usul/tempat?ganti=ya'),
  'usul-tempat': at('/usul/tempat'),
  'usul-lahir-galat': async (page, guide) => {
    await at('/usul/lahir')(page, guide)
    for (const part of ['hari', 'bulan', 'tahun']) await page.fill(`#lahir-${part}`, '')
    await submit(page)
  },
  'usul-bukti': at('/usul/bukti'),
  'usul-keadaan': at('/usul/keadaan'),
  'usul-kesulitan': at('/usul/kesulitan'),
  'usul-cara': at('/usul/cara'),
  'usul-periksa': at('/usul/periksa'),
  'usul-simpan': at('/usul/simpan'),
  'usul-lanjut-galat': async (page, guide) => {
    await at('/usul/lanjut')(page, guide)
    await submit(page)
  },
  sanggah: at('/sanggah'),
  'sanggah-alasan': at('/sanggah/alasan'),
  'sanggah-pelapor': at('/sanggah/pelapor'),
  'sanggah-periksa': at('/sanggah/periksa'),
  aduan: at('/aduan'),
  'aduan-jenis': at('/aduan/jenis'),
  'aduan-cerita': at('/aduan/cerita'),
  'aduan-periksa': at('/aduan/periksa'),
}

/** Pages of a sent form; they need the cookies of another reader. */
export const SENT_PAGE_STATES: Readonly<Record<string, Visit>> = {
  'usul-terima': at('/usul/tanda-terima'),
}

/** Until the service worker keeps no form. */
export async function waitForEmptyQueue(page: Page): Promise<void> {
  await page.evaluate(`new Promise((resolve) => {
    const opening = indexedDB.open('setara')
    const count = () => {
      const asked = opening.result.transaction('antrean').objectStore('antrean').count()
      asked.onsuccess = () => (asked.result === 0 ? resolve(true) : setTimeout(count, 20))
    }
    opening.onsuccess = count
  })`)
}
