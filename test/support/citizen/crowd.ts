import { setTimeout as sleep } from 'node:timers/promises'
import type { FastifyInstance, LightMyRequestResponse } from 'fastify'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { fillQuestions, type FormAnswers, Reader, receiptOf } from '../browser.ts'
import { atFileStart } from '../lane.ts'

/** Somebody with a telephone of their own. */
export interface Citizen {
  reader: Reader
  kode_desa: string
  nama_lengkap: string
  lahir: { hari: string; bulan: string; tahun: string }
  nik: string | null
}

/** A citizen who was shown a ticket. */
export type Served = Citizen & { tiket: string; pin: string }

let made = 0
atFileStart(() => (made = 0))

/** A new person of this regency. Two of three have a NIK. */
export function createWarga(app: FastifyInstance, kode_kabkota: string): Citizen {
  const n = made++
  const wilayah = loadWilayah()
  const districts = wilayah.children(kode_kabkota)
  const villages = wilayah.children(districts[n % districts.length]?.kode ?? '')
  const kode_desa = villages[n % villages.length]?.kode ?? ''
  const [tahun = '', bulan = '', hari = ''] = new Date(Date.UTC(1950, 0, 1 + n)).toISOString().split(/[-T]/)
  const nama_lengkap = `Siti ${[...String(n)].map((digit) => `${'bdgklmnrst'[Number(digit)]}a`).join('')}`
  const nik = `${kode_desa.slice(0, 6)}${Number(hari) + 40}${bulan}${tahun.slice(2)}0001`
  const reader = new Reader(app, `10.${n >> 8}.${n & 255}.1`)
  return { reader, kode_desa, nama_lengkap, lahir: { hari, bulan, tahun }, nik: n % 3 === 0 ? null : nik }
}

/** Answers each page of /usul and sends it. Returns the last page. */
export function propose(warga: Citizen, other: FormAnswers = {}): Promise<LightMyRequestResponse> {
  return fillQuestions(warga.reader, '/usul', { ...answersOf(warga), ...other })
}

function answersOf({ kode_desa, nama_lengkap, lahir, nik }: Citizen): FormAnswers {
  return {
    untuk: { untuk: 'diri' },
    minta: { minta: 'masuk_dtks' },
    tempat: { kode_desa, alamat_jenis: 'tetap', alamat: 'RT 02 RW 05' },
    nama: { nama_lengkap },
    lahir: { ...lahir, umur: '' },
    kelamin: { kelamin: 'P' },
    punya_nik: { punya_nik: nik ? 'ada' : 'belum' },
    nik: { nik: nik ?? '' },
    kk: { no_kk: nik?.replace(/1$/, '9') ?? '' },
    bukti: { bukti: ['dua_saksi'] },
    ibu: { nama_ibu_kandung: 'Tukiyem' },
    keadaan: { keadaan: ['lantai_tanah', 'tanpa_jamban'] },
    kesulitan: { kesulitan: [], hamil_bulan: '' },
    cara: { cara: [], cerita: '' },
    kabar: { telepon: nik ? `0812${nik.slice(6, 14)}` : '' },
  }
}

/** What else /usul takes: a family, a sealed person, a programme, corrections, insurance. */
export const OTHER_WISHES: readonly FormAnswers[] = [
  { keadaan: { anggota: 'Ujang 12 tahun anak' } },
  { cara: { cara: ['lembaga'], cerita: '', tersegel: 'ya' } },
  { untuk: { untuk: 'lain' }, minta: { minta: 'PKH' } },
  {
    minta: { minta: 'perubahan' },
    keliru: { keliru: 'tanggal_lahir' },
    tunjuk: { salah: '17-8-1961', tunjuk: 'Akta' },
  },
  { minta: { minta: 'perubahan' }, keliru: { keliru: 'pembayaran' }, kisah: { kisah: 'Belum cair.' } },
  { minta: { minta: 'jaminan' }, jaminan: { jaminan: 'darurat', cerita: 'Dirawat di RSUD.' } },
]

export function check({ reader, kode_desa, nama_lengkap, lahir }: Citizen): Promise<LightMyRequestResponse> {
  return reader.post('/cek', { kode_desa, nama_lengkap, ...lahir })
}

/** What a citizen met: the status of the check and of the proposal, and the page that the latter ended on. */
export interface Visit {
  warga: Citizen
  cek: number
  usul: number
  body: string
}

const PAUSE_MS = 500

/** People of these regencies who check and then propose, one after another on each of a few telephones. */
export class Crowd {
  readonly visits: Visit[] = []
  readonly #telephones: Promise<void>[]
  #next = 0
  #isOver = false

  constructor(app: FastifyInstance, regencies: readonly string[], telephones: number) {
    this.#telephones = Array.from({ length: telephones }, async () => {
      while (!this.#isOver) {
        await this.#visit(createWarga(app, regencies[this.#next++ % regencies.length] ?? ''))
        await sleep(PAUSE_MS)
      }
    })
  }

  async #visit(warga: Citizen): Promise<void> {
    const cek = (await check(warga)).statusCode
    const { statusCode: usul, body } = await propose(warga).catch((error: unknown) => {
      return { statusCode: 0, body: String(error) }
    })
    this.visits.push({ warga, cek, usul, body })
  }

  /** Waits until so many more people have been there. */
  async untilMore(count: number): Promise<void> {
    for (const goal = this.visits.length + count; this.visits.length < goal;) await sleep(20)
  }

  async stop(): Promise<Visit[]> {
    this.#isOver = true
    await Promise.all(this.#telephones)
    return this.visits
  }
}

/** Those who were shown a ticket. */
export function servedOf(visits: readonly Pick<Visit, 'warga' | 'body'>[]): Served[] {
  return visits
    .map(({ warga, body }) => ({ ...warga, ...receiptOf(body) }))
    .filter(({ tiket }) => tiket !== '')
}
