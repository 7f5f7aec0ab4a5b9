import assert from 'node:assert/strict'
import { getJawaban } from '../../../src/benefits/jawaban/jawaban-store.ts'
import { continueJawaban } from '../../../src/benefits/jawaban/jawaban-jobs.ts'
import { findReceives } from '../../../src/core/kepesertaan/receives.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import type { NewIndividu } from '../../../src/core/penduduk/individu.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { addAnggotaBulk, createKeluargaBulk } from '../../../src/core/penduduk/keluarga/keluarga-store.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { clientOf, createOfficeApp, doorsOf, tokenOf } from '../office-client.ts'
import { orang } from '../people.ts'
import { act, actor, type Regency } from '../regency.ts'
import { storeEarlier } from './catatan-bantuan.ts'
import { atFileStart } from '../lane.ts'

export interface Relative {
  individu_id: string
  nama: string
  nik: string
}
export interface Family extends Relative {
  keluarga_id: string
  no_kk: string
  kode_desa: string
  /** Without the head, whose values stand above. */
  others: Relative[]
}

let serial = 0
atFileStart(() => (serial = 0))
export const nextNik = () =>
  `320101${['150380', '550583'][serial % 2]}${String(10 * (serial += 1) + 1).padStart(4, '0')}`

const villages = [...loadWilayah().values()]
  .filter(({ kode }) => kode.length === 10 && kode.startsWith('3201'))
  .map(({ kode }) => kode)
let taken = 0
atFileStart(() => (taken = 0))
/** A village of Kabupaten Bogor that this test file has not used. */
export const nextVillage = () => villages.at(-(taken += 1)) ?? ''

interface Wanted {
  others?: readonly string[]
  /** What the family receives since October. */
  program?: string
  /** The aid is recorded for the head, so no other member becomes its payee. */
  isHeadsOwn?: boolean
  head?: Partial<NewIndividu>
}

/** A family in the register, named by its head. */
export async function createFamily(
  regency: Regency,
  nama: string,
  kode_desa: string,
  { others = [], program, isHeadsOwn, head }: Wanted = {},
): Promise<Family> {
  const [keluarga_id, no_kk, kode_kabkota] = [uuidFrom('keluarga', nama), nextNik(), kode_desa.slice(0, 4)]
  const people = [nama, ...others].map((one, at) =>
    orang(one, { nik: nextNik(), kode_desa, tanggal_lahir: '1980-03-15', ...(at === 0 && head) }),
  )
  await act(regency, 'sistem', async (sistem) => {
    await createIndividuBulk(sistem, people)
    await createKeluargaBulk(sistem, [{ keluarga_id, no_kk, kode_desa, sumber: 'impor' }])
    await addAnggotaBulk(
      sistem,
      people.map(({ individu_id }, at) => ({
        individu_id,
        keluarga_id,
        hubungan_keluarga: at === 0 ? 1 : 3,
        dari: '2020-01-01',
        kode_kabkota,
      })),
    )
  })
  if (program) {
    const fact = {
      kepesertaan_id: keluarga_id,
      program,
      status: 'ikut',
      sumber: 'impor',
      tanggal_sumber: '2026-10-01',
    } as const
    const holder = isHeadsOwn ? { individu_id: people[0]?.individu_id } : { keluarga_id }
    await storeEarlier(regency, [{ ...fact, ...holder, kode_kabkota }])
  }
  const [first, ...rest] = people.map(({ individu_id, nama_lengkap, nik }) => ({
    individu_id,
    nama: nama_lengkap,
    nik: nik ?? '',
  }))
  assert.ok(first)
  return { ...first, keluarga_id, no_kk, kode_desa, others: rest }
}

/** A plain list: NIK and name of each. */
export function listOf(...people: readonly Pick<Relative, 'nik' | 'nama'>[]): string {
  return ['NIK,Nama', ...people.map(({ nik, nama }) => `${nik},${nama}`), ''].join('\n')
}

/** The office's way through the API: Budi sends and prepares, Hendra confirms. */
export function createAnswerDesk(regency: Regency) {
  const app = createOfficeApp(doorsOf(regency))
  const ask = clientOf(app)
  let sent = 0
  const newId = () => uuidFrom('jawaban', String((sent += 1)))
  const work = () => continueJawaban(regency.setara, actor('sistem'), { kode_kabkota: '3201' })

  async function send(file: string | Buffer, wilayah: string, more: object = {}) {
    const berkas_jawaban = await regency.setara.berkas.put(Buffer.from(file), 'expires')
    const peristiwa_id = newId()
    const usual = { cakupan: 'lengkap', program_jawaban: 'PKH', tanggal_jawaban: '2026-11-10' }
    const answer = await ask('budi', 'POST', '/api/v1/jawaban/checkJawaban', {
      peristiwa_id,
      wilayah,
      berkas_jawaban,
      ...usual,
      ...more,
    })
    return { jawaban_id: peristiwa_id, status: answer.statusCode, body: answer.body }
  }

  /** Both officers' part. Returns the first refusal's code, or null. */
  async function confirm(tindakan: string, jawaban_id: string, more: object = {}): Promise<string | null> {
    const [url, peristiwa_id] = [`/api/v1/jawaban/${tindakan}`, newId()]
    const dokumen = { nomor_dokumen: '12/HUK/2026', tanggal_dokumen: '2026-11-01' }
    const prepared = await ask('budi', 'POST', url, { peristiwa_id, jawaban_id, ...dokumen, ...more })
    const last = prepared.statusCode === 200 ? await ask('hendra', 'POST', url, { peristiwa_id }) : prepared
    // facts of one day count in the order in which they were stored
    const now = await act(regency, 'sistem', async (sistem) => sistem.now)
    await regency.testDb.setJam(new Date(now.getTime() + 1_000).toISOString())
    return last.statusCode === 200 ? null : (/jawaban\.\w+/.exec(last.body)?.[0] ?? last.body)
  }

  async function record(jawaban_id: string, more: object = {}): Promise<void> {
    assert.equal(await confirm('recordJawaban', jawaban_id, more), null)
    await work()
  }

  async function compare(file: string | Buffer, wilayah: string, more: object = {}): Promise<string> {
    const { jawaban_id, status, body } = await send(file, wilayah, more)
    assert.equal(status, 200, body)
    return jawaban_id
  }

  return {
    app,
    ask,
    work,
    send,
    compare,
    confirm,
    record,
    async apply(file: string | Buffer, wilayah: string, more: object = {}): Promise<string> {
      const jawaban_id = await compare(file, wilayah, more)
      await record(jawaban_id)
      return jawaban_id
    },
    async type(
      individu_id: string,
      program_jawaban: string,
      isi_jawaban: string,
      more: object = {},
    ): Promise<string> {
      const peristiwa_id = newId()
      const typed = {
        peristiwa_id,
        individu_id,
        program_jawaban,
        isi_jawaban,
        tanggal_jawaban: '2026-11-10',
        ...more,
      }
      const answer = await ask('budi', 'POST', '/api/v1/jawaban/typeJawaban', typed)
      assert.equal(answer.statusCode, 200, answer.body)
      return peristiwa_id
    },
    async takeBack(jawaban_id: string): Promise<string | null> {
      const refusal = await confirm('takeBackJawaban', jawaban_id, { sebab_ditarik: 'Berkasnya tertukar.' })
      await work()
      return refusal
    },
    /** How many differences of each kind an answer has. */
    counts: async (jawaban_id: string) =>
      (await act(regency, 'budi', (a) => getJawaban(a, jawaban_id))).ringkasan?.jumlah,
    async page(url: string, who: 'budi' | 'hendra' = 'budi'): Promise<string> {
      const headers = { cookie: `petugas=${tokenOf(who)}`, accept: 'text/html' }
      const shown = await app.inject({ url, headers })
      assert.equal(shown.statusCode, 200, url)
      return shown.body
    },
    /** Whether each of these families receives PKH. */
    async receive(...families: readonly Pick<Family, 'keluarga_id'>[]): Promise<boolean[]> {
      const keluargaIds = families.map(({ keluarga_id }) => keluarga_id)
      const found = await act(regency, 'sistem', (a) =>
        findReceives(a, { kode_kabkota: '3201', program: 'PKH', keluargaIds }),
      )
      return keluargaIds.map((id) => found.some((one) => one.keluarga_id === id && one.status === 'ikut'))
    },
    /** The statuses of somebody's cases of a kind, and their notices. */
    async about({ individu_id }: Pick<Relative, 'individu_id'>, jenis = 'kelayakan') {
      const { rows } = await regency.testDb.owner.query<{
        cases: string[]
        kabar: string[]
        sejak: string | null
      }>(
        `select terdaftar_sejak as sejak,
           array(select status from perkara where individu_id = $1 and kode_kabkota = i.kode_kabkota and jenis = $2
             order by created_at) as cases,
           array(select kode || ' ' || status from kabar where individu_id = $1 and kode_kabkota = i.kode_kabkota
             order by created_at, kode) as kabar
         from individu i where individu_id = $1`,
        [individu_id, jenis],
      )
      assert.ok(rows[0])
      return rows[0]
    },
  }
}
