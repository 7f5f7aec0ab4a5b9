import assert from 'node:assert/strict'
import type { FastifyInstance } from 'fastify'
import pg from 'pg'
import { type Act, type ActDeps, runAct } from '../../src/platform/audit/act.ts'
import { type TextKey, textOf } from '../../src/platform/lib/words/words.ts'
import { findReceives } from '../../src/core/kepesertaan/receives.ts'
import { HUBUNGAN } from '../../src/core/penduduk/keluarga/keluarga.ts'
import { findFakta, findFaktaRiwayat } from '../../src/core/penduduk/open-individu.ts'
import { findAway, findPeristiwa } from '../../src/records/individu/events/peristiwa-penting.ts'
import type { Story, StoryName } from '../../src/demo/simulasi/month/stage.ts'
import { MARRIED, WIDOWED } from '../../src/demo/simulasi/population/population-plan.ts'
import { STORIES } from '../../src/main/demo/stories.ts'
import { openCase } from '../support/browser.ts'

/** A demo that has been played. */
export interface Played {
  app: FastifyInstance
  setara: ActDeps
  owner: Pick<pg.Pool, 'query'>
}

const HOME = '3201'
const DIVORCED = 3
const SISTEM = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: HOME, desa: '' }

/** What the register knows about somebody. */
class Person {
  readonly id: string
  readonly #played: Played

  constructor(played: Played, id: string) {
    this.id = id
    this.#played = played
  }

  /** The first column of each row. `$1` is this person. */
  async ask(query: string): Promise<unknown[]> {
    const { rows } = await this.#played.owner.query({ text: query, values: [this.id], rowMode: 'array' })
    return rows.map(([first]) => first)
  }

  read<T>(work: (act: Act) => Promise<T>): Promise<T> {
    return runAct(this.#played.setara, SISTEM, work)
  }

  facts = () => this.read((act) => findFakta(act, this.id))
  events = () => this.read((act) => findPeristiwa(act, { records: [this.id], kode_kabkota: HOME }))

  async column(name: string): Promise<unknown> {
    return (await this.ask(`select ${name} from individu where individu_id = $1`))[0]
  }

  /** Their families, the present one first, each with their place in it. */
  async families(): Promise<{ keluarga_id: string; hubungan_keluarga: number; sampai: string | null }[]> {
    const query = 'select * from anggota_keluarga where individu_id = $1 order by sampai desc nulls first'
    return (await this.#played.owner.query(query, [this.id])).rows
  }

  /** Who else is or was in one of their families in this place. */
  async relatives(hubungan: number): Promise<Person[]> {
    const ids = await this.ask(`
      select distinct b.individu_id from anggota_keluarga a
      join anggota_keluarga b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota
      where a.individu_id = $1 and b.individu_id <> $1 and b.hubungan_keluarga = ${hubungan}`)
    return ids.map((id) => new Person(this.#played, String(id)))
  }

  /** The head of her family before she became it. */
  async husband(): Promise<Person> {
    const [found, ...more] = await this.relatives(HUBUNGAN.kepala_keluarga)
    assert.ok(found && more.length === 0)
    assert.ok((await this.families()).some((one) => one.hubungan_keluarga === HUBUNGAN.istri))
    return found
  }

  /** The programmes that they or their family receive, today or in a month. */
  async aid(periode?: string): Promise<string[]> {
    const keluargaIds = (await this.families()).slice(0, 1).map((one) => one.keluarga_id)
    const asked = { kode_kabkota: HOME, individuIds: [this.id], keluargaIds, ...(periode && { periode }) }
    const found = await this.read((act) => findReceives(act, asked))
    return found.filter(({ status }) => status === 'ikut').map(({ program }) => program)
  }

  /** The steps of their cases of a kind, in order, as `tindakan>ke`. */
  async steps(jenis: string): Promise<string> {
    const steps = await this.ask(`
      select e.tindakan || '>' || e.ke from perkara p
      join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
      where p.individu_id = $1 and p.jenis = '${jenis}' order by e.waktu, e.urutan`)
    return steps.join(' ')
  }
}

type Check = (person: Person, more: { story: Story; app: FastifyInstance }) => Promise<void>

async function isHead(person: Person): Promise<void> {
  const [now] = await person.families()
  assert.deepEqual([now?.hubungan_keluarga, now?.sampai], [HUBUNGAN.kepala_keluarga, null])
}

async function hasNewFamily(person: Person): Promise<void> {
  const [now, ...before] = await person.families()
  assert.equal(now?.sampai, null)
  assert.ok(before.length > 0 && before.every(({ keluarga_id }) => keluarga_id !== now.keluarga_id))
}

async function findBaby(mother: Person): Promise<Person> {
  const birth = (await mother.events()).find(({ jenis }) => jenis === 'kelahiran')
  for (const child of await mother.relatives(HUBUNGAN.anak))
    if ((await child.facts()).tanggal_lahir === birth?.mulai) return child
  return assert.fail('no birth is recorded')
}

const hasEvent = async (person: Person, jenis: string) =>
  (await person.events()).some((one) => one.jenis === jenis)

const PBI_CASES = `select p.status from perkara p join pbi d on d.perkara_id = p.perkara_id and d.kode_kabkota = p.kode_kabkota`
const OWN_STEPS = `from perkara p join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota where p.individu_id = $1`

/** One check for each Indonesian sentence: one that is added or changed fails until it has its own. */
export const CHECKS: Readonly<Record<string, Check>> = {
  async 'Tanggal lahirnya keliru di register.'(person) {
    const versions = await person.read((act) => findFaktaRiwayat(act, person.id))
    assert.equal(new Set(versions.map((one) => one.tanggal_lahir)).size, 2)
  },
  async 'Ia minta diperbaiki, dan itu dilakukan.'(person) {
    assert.match(await person.steps('perubahan'), />diajukan .*>diubah$/)
    // a NIK has the day of birth, plus 40 for a woman, then month and year
    const { nik, tanggal_lahir, jenis_kelamin } = await person.facts()
    const [year = '', month = '', day = ''] = tanggal_lahir?.split('-') ?? []
    const days = String(Number(day) + (jenis_kelamin === 'P' ? 40 : 0)).padStart(2, '0')
    assert.equal(nik?.slice(6, 12), days + month + year.slice(2))
  },
  async 'Bayinya lahir.'(person) {
    const { nama_ibu_kandung } = await (await findBaby(person)).facts()
    assert.equal(nama_ibu_kandung, (await person.facts()).nama_lengkap)
  },
  async 'Bayinya ikut dijamin kesehatannya.'(person) {
    for (const one of [person, await findBaby(person)]) assert.ok((await one.aid()).includes('PBI'))
  },
  async 'Suaminya meninggal.'(person) {
    assert.equal(await (await person.husband()).column('status_hidup'), 'meninggal')
    assert.equal((await person.facts()).status_kawin, WIDOWED)
  },
  'Sekarang ia kepala keluarga.': isHead,
  async 'Bantuan pangannya jalan terus.'(person) {
    const months = await person.ask(`select distinct periode from penetapan_butir where individu_id = $1`)
    assert.equal(months.length, 2, 'the month before his death, and the one of it')
    for (const periode of months)
      assert.ok((await person.aid(String(periode))).includes('BPNT'), String(periode))
  },
  async 'Ia menikah.'(person) {
    assert.equal((await person.facts()).status_kawin, MARRIED)
    const heads = await person.relatives(HUBUNGAN.kepala_keluarga)
    assert.ok((await Promise.all(heads.map((one) => hasEvent(one, 'perkawinan')))).includes(true))
  },
  'Sekarang ia tercatat di keluarga baru.': hasNewFamily,
  async 'Ia bercerai.'(person) {
    assert.equal((await person.facts()).status_kawin, DIVORCED)
    assert.ok(await hasEvent(person, 'perceraian'))
  },
  async 'Sekarang ia kepala keluarganya sendiri.'(person) {
    await isHead(person)
    await hasNewFamily(person)
  },
  async 'Suaminya bekerja di luar negeri.'(person) {
    assert.equal(findAway(await (await person.husband()).events())?.rincian, 'pekerja_migran')
  },
  'Selama itu ia kepala keluarga.': isHead,
  async 'Petugas datang untuk memperbarui data keluarganya.'(person) {
    const visits = await person.ask(`
      select k.hasil from anggota_keluarga a
      join kunjungan_keluarga k on k.keluarga_id = a.keluarga_id and k.kode_kabkota = a.kode_kabkota where a.individu_id = $1`)
    assert.ok(visits.includes('ditemui'))
  },
  async 'Kehamilannya dan sekolah anaknya dicatat.'(person) {
    assert.ok((await person.facts()).hamil_sampai && (await hasEvent(person, 'kehamilan')))
    const children = await person.relatives(HUBUNGAN.anak)
    assert.ok((await Promise.all(children.map((child) => hasEvent(child, 'sekolah')))).includes(true))
  },
  async 'Datanya berasal dari daftar lama desanya.'(person) {
    assert.equal(await person.column('sumber'), 'impor')
    assert.equal(await person.steps('usulan'), '', 'nobody has proposed her')
  },
  async 'Dengan tiketnya ia bisa membaca siapa yang membuka datanya.'(_, { story, app }) {
    const { body } = await openCase(app, story)
    assert.match(body, /Siapa yang membuka data Anda.*Setiap petugas yang membuka data Anda tercatat.*<td/s)
  },
  async 'Pindah ke kabupaten lain.'(person) {
    assert.equal(await person.column('status_hidup'), 'pindah')
  },
  async 'Datanya ikut, dan ia terdaftar sekali saja.'(person) {
    const { nama_lengkap, tanggal_lahir } = await person.facts()
    const listed = await person.ask(`
      select kode_kabkota from individu where terdaftar_sejak is not null
        and (individu_id = $1 or nama_lengkap = ${pg.escapeLiteral(nama_lengkap)} and tanggal_lahir = '${tanggal_lahir}')`)
    assert.deepEqual(listed, ['3202'])
  },
  async 'Diberi tahu bahwa mungkin ia harus keluar dari daftar.'(person) {
    assert.match(await person.steps('kelayakan'), />diusulkan_tidak_layak/)
    assert.ok(
      (await person.ask(`select kode from kabar where individu_id = $1 and kode like 'kelayakan.%'`)).length >
        0,
    )
  },
  async 'Ia menjawab, dan tetap di dalamnya.'(person) {
    assert.match(await person.steps('kelayakan'), /answerKelayakan>.*>layak$/)
    assert.ok(await person.column('terdaftar_sejak'))
  },
  async 'Sudah mampu: peringkatnya naik ke desil 8.'(person) {
    const [before, ...after] = await person.ask(`
      select d.desil from anggota_keluarga a join desil d on d.keluarga_id = a.keluarga_id and d.kode_kabkota = a.kode_kabkota
      where a.individu_id = $1 order by d.tanggal`)
    assert.ok(typeof before === 'number' && before < 8, String(before))
    assert.deepEqual(after, [8])
  },
  async 'Ia diberi tahu, punya 14 hari untuk menjawab, lalu keluar dari daftar.'(person) {
    const [days] = await person.ask(`
      select s.hari - s.hari_tahu from kelayakan k
      join kelayakan_setuju s on s.perkara_id = k.perkara_id and s.kode_kabkota = k.kode_kabkota where k.individu_id = $1`)
    assert.ok(Number(days) > 14)
    assert.equal(await person.column('terdaftar_sejak'), null)
    assert.deepEqual(await person.aid(), [])
  },
  async 'Jaminan kesehatannya berakhir karena ia dijamin tempat kerjanya.'(person) {
    assert.deepEqual(await person.ask(`${PBI_CASES} where p.individu_id = $1 and d.perubahan = 'hapus'`), [
      'nonaktif',
    ])
    assert.deepEqual(await person.ask(`select e.alasan ${OWN_STEPS} and e.tindakan = 'proposePenghapusan'`), [
      'pindah_segmen',
    ])
  },
  async 'Atas permintaan rumah sakit, jaminan itu diaktifkan lagi.'(person) {
    assert.deepEqual(await person.ask(`select e.peran ${OWN_STEPS} and e.tindakan = 'startReaktivasi'`), [
      'petugas_faskes',
    ])
    assert.ok((await person.aid()).includes('PBI'))
  },
  async 'Mendapat tempat jaminan kesehatan yang menjadi kosong.'(person) {
    const [pair] = await person.ask(
      `${PBI_CASES.replace('p.status', 'd.pasangan_id')} where p.individu_id = $1`,
    )
    const other = await person.ask(
      `${PBI_CASES} where p.individu_id <> $1 and d.pasangan_id = '${String(pair)}'`,
    )
    assert.deepEqual(other, ['nonaktif'])
    assert.ok((await person.aid()).includes('PBI'))
  },
  async 'Mengungsi karena banjir.'(person) {
    const names = await person.ask(`
      select k.nama from perkara p
      join kejadian_orang o on o.perkara_id = p.perkara_id and o.kode_kabkota = p.kode_kabkota
      join kejadian k on k.perkara_id = o.kejadian_id and k.kode_kabkota = o.kode_kabkota where p.individu_id = $1`)
    assert.match(names.join(), /^Banjir/)
  },
  async 'Didata di tenda, tanpa NIK.'(person) {
    const { alamat, nik } = await person.facts()
    assert.match(alamat ?? '', /^Tenda/)
    assert.equal(nik, null)
  },
  async 'Mengusulkan diri tanpa NIK.'(person) {
    const versions = await person.read((act) => findFaktaRiwayat(act, person.id))
    assert.equal(versions.find(({ versi }) => versi === 1)?.nik, null)
    assert.deepEqual(await person.ask(`select e.peran ${OWN_STEPS} and e.tindakan = 'submitUsulan'`), [
      'pembuat',
    ])
  },
  async 'Usulannya jalan terus, dan Dukcapil membuatkan NIK-nya.'(person) {
    assert.match(await person.steps('usulan'), />layak .*>disahkan .*recordNik>.*>ditetapkan$/)
    assert.ok(
      (await person.ask(`select e.peran ${OWN_STEPS} and e.tindakan = 'recordNik'`)).includes('dukcapil'),
    )
    assert.match((await person.facts()).nik ?? '', /^\d{16}$/)
  },
  async 'Tinggal di rumah singgah, tanpa kartu keluarga di sana.'(person) {
    const places = await person.ask(`
      select k.jenis_kelompok from anggota_kelompok a join kelompok k on k.kelompok_id = a.kelompok_id and k.kode_kabkota = a.kode_kabkota
      where a.individu_id = $1 and a.sampai is null`)
    assert.deepEqual(places, ['rumah_singgah'])
    assert.equal((await person.families()).length, 1, 'she is still in the family that she had')
  },
}

/** The English of these stories says "she". */
const isAboutWoman = (name: StoryName) =>
  STORIES[name].some((key) => /\b(she|her)\b/i.test(textOf('en', key)))

/** Holds one sentence of a story against the register, for the person whom the story names and links to. */
export async function assertSentence(
  played: Played,
  [name, story]: readonly [StoryName, Story | undefined],
  sentence: TextKey,
): Promise<void> {
  assert.ok(story, `${name} was not played`)
  const [, , noun, id = ''] = story.halaman.split(/[/?]/)
  const ofCase = 'select individu_id from perkara where perkara_id = $1'
  const individu_id = noun === 'individu' ? id : (await played.owner.query(ofCase, [id])).rows[0].individu_id
  const person = new Person(played, individu_id)
  const { nama_lengkap, jenis_kelamin } = await person.facts()
  assert.equal(nama_lengkap, story.nama)
  if (isAboutWoman(name)) assert.equal(jenis_kelamin, 'P')
  const check = CHECKS[textOf('id', sentence)]
  assert.ok(check, sentence)
  await check(person, { story, app: played.app })
}
