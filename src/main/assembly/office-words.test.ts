import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { type TProperties, type TSchema, Type } from 'typebox'
import { findWords, say } from '../../platform/lib/language.ts'
import { findText } from '../../platform/lib/words/words.ts'
import { tellAct, tellResult } from '../../channels/office/forms/button-words.ts'
import { isUuid, kindsOf, officeActsOf } from '../../core/perkara/office/declared.ts'
import { findOption } from '../../channels/office/frame/words.ts'
import { PERAN_PETUGAS } from '../../core/petugas/petugas.ts'
import { ACTS } from './features.ts'
import { root } from './setara.ts'

const kinds = kindsOf(ACTS)
const office = officeActsOf(ACTS)

/** Every catalogue key that the form and API of an act need. An option has a text of its own, or that of its value. */
function keysOf(fields: TProperties): string[] {
  return Object.entries(fields).flatMap(([name, schema]: [string, TSchema]) => {
    const items = Type.IsArray(schema) ? schema.items : schema
    const values = Type.IsEnum(items) ? items.enum.flatMap((value) => missingKey(name, String(value))) : []
    return [name, ...values, ...(Type.IsObject(items) ? keysOf(items.properties) : [])]
  })
}

/** Pages show no hashes. */
const HASHES: readonly string[] = ['akar', 'surat_hash']

/** What an act hands to people. They never see ids. */
function resultsOf(hands: TSchema | undefined): string[] {
  const properties: TProperties = Type.IsObject(hands) ? hands.properties : {}
  return Object.entries(properties).flatMap(([name, schema]) =>
    isUuid(schema) || HASHES.includes(name) ? [] : name,
  )
}

/** The key that an option lacks. */
function missingKey(name: string, value: string): string | [] {
  return findOption(name, value) || findWords(value) ? [] : `${name}.${value}`
}

test('every act, result, field, option, status and role has a text', () => {
  const acts = [...kinds.flatMap((one) => one.acts), ...office]
  const keys = [
    ...acts.flatMap(({ tindakan, ke, fields, hands, ...act }) => [
      tindakan,
      ...keysOf(fields),
      ...resultsOf(hands),
      ...Object.entries(ke).flatMap(([one, own]) => [
        ...(Object.keys(ke).length > 1 && !('derived' in act) ? [`${tindakan}.${one}`] : []),
        ...keysOf(own),
      ]),
    ]),
    ...kinds.flatMap(({ kind }) => [
      `jenis.${kind.jenis}`,
      ...kind.steps.flatMap(({ tindakan, ke }) => [tindakan, `status.${ke}`]),
    ]),
    ...office.map(({ noun }) => `noun.${noun}`),
    ...PERAN_PETUGAS.flatMap((peran) => [`peran.${peran}`, `nanti.${peran}`]),
  ]
  assert.deepEqual([...new Set(keys)].filter((key) => findWords(key) === undefined).toSorted(), [])
})

test('every act that an open case waits for has its question, as <name>.tanya', () => {
  const awaited = kinds.flatMap(({ kind, acts }) =>
    acts.filter(({ tindakan, through, aside }) =>
      kind.steps.some(
        (step) =>
          step.tindakan === tindakan &&
          step.dari in kind.tempo &&
          isByOfficer(step.peran) &&
          !through &&
          (!aside || step.peran_kedua !== ''),
      ),
    ),
  )
  assert.ok(awaited.length > 50)
  const keys = awaited.map(({ tindakan }) => `${tindakan}.tanya`)
  assert.deepEqual(
    keys.filter((key) => !findWords(key)?.endsWith('?')),
    [],
  )
})

/** Verbs that say what happens. "Simpan" alone does not. */
const ORDERS =
  `Ajukan Akhiri Aktifkan Akui Alihkan Ambil Bagi Bagikan Bantu Batalkan Kunci Beri Buat Bubarkan Buka Cabut
  Catat Cetak Gabungkan Hapus Hentikan Hitung Izinkan Jadikan Jalankan Janjikan Jawab Kabari Kabulkan Keluarkan
  Kembalikan Kirim Lanjutkan Laporkan Lepas Lindungi Masukkan Minta Muat Mulai Nyatakan Perbaiki Perbarui Periksa
  Perpanjang Pindahkan Pulihkan Putuskan Rujuk Saring Selesaikan Serahkan Setujui Siapkan Simpulkan Tambah Tampilkan Tarik
  Tegaskan Telusuri Tentukan Terapkan Terbitkan Terima Teruskan Tetapkan Tolak Tulis Tunjuk Tutup Ubah Uji Umumkan
  Undang Undi Unggah Usulkan`.split(/\s+/)

test('the button of every act and result says what it does; where the name does not, add <name>.tombol', () => {
  const buttons = office.map(({ tindakan }) => [tindakan, tellAct(tindakan)])
  for (const { kind, acts } of kinds)
    for (const declared of acts.filter(({ through }) => !through)) {
      const { tindakan } = declared
      const steps = kind.steps.filter((step) => step.tindakan === tindakan && isByOfficer(step.peran))
      if (steps.length > 0 && (declared.begin || declared.bulk)) buttons.push([tindakan, tellAct(tindakan)])
      if (!declared.begin)
        buttons.push(...steps.map(({ ke }) => [`${tindakan}.${ke}`, tellResult(tindakan, ke)]))
    }
  assert.ok(buttons.length > 200)
  const isOrder = (text = '') => ORDERS.includes(text.split(/\W/)[0] ?? '') || text.startsWith('Simpan ')
  assert.deepEqual(Object.fromEntries(buttons.filter(([, text]) => !isOrder(text))), {})
})

test('the button on a sheet does not offer to upload the file that it shows', () => {
  const buttons = office.filter(({ sentTable }) => sentTable).map(({ tindakan }) => tellAct(tindakan))
  assert.ok(buttons.includes('Simpan laporan pembayaran'))
  assert.deepEqual(
    buttons.filter((text) => text.startsWith('Unggah')),
    [],
  )
})

function isByOfficer(peran: string): boolean {
  return peran === 'luar' || PERAN_PETUGAS.some((one) => one === peran)
}

/** Each call of `say` with a literal key, and the source of its other arguments. The compiler checks the key. */
function listCalls(): { key: string; rest: string }[] {
  const cwd = join(root, 'src')
  return globSync('**/*.{ts,tsx}', { cwd, exclude: ['**/*.test.*'] }).flatMap((file) => {
    const source = readFileSync(join(cwd, file), 'utf8')
    return [...source.matchAll(/\bsay\(\s*'([\w.]+)'/g)].map(({ 0: start, 1: key = '', index }) => {
      let end = index + start.length
      for (let depth = 1; depth > 0; end++) depth += Number(source[end] === '(') - Number(source[end] === ')')
      return { key, rest: source.slice(index + start.length, end - 1) }
    })
  })
}

/** The first branches of a `select` look like values when each is one word. */
const ONE_WORD_CHOICES = /(?<=, select,)(?: \w+ \{\w+\})+/g

test('a call that lists its values gives every one that its text needs', () => {
  const calls = listCalls().filter(({ rest }) => !/^,\s*\w|\.\.\.\w/.test(rest))
  assert.ok(calls.length > 500)
  const missing = calls.flatMap(({ key, rest }) =>
    (
      findText('id', `kantor.${key}`)
        ?.replace(ONE_WORD_CHOICES, '')
        .match(/(?<=\{)[a-z]\w*(?=[,}])/g) ?? []
    )
      .filter((name) => !new RegExp(`[{,]\\s*${name}\\s*[:,}]`).test(rest))
      .map((name) => `${key}: ${name}`),
  )
  assert.deepEqual(missing, [])
})

test('a value that is missing all the same prints nothing, and the page does not fail', () => {
  assert.equal(say('pilih').trim(), 'Pilih')
})

/** These keywords don't change which control a field gets. */
const NARROWING = /^(minLength|maxLength|pattern|x-citizen-text)$/

test('a field name has the same meaning in all acts of a kind, because their forms share the control', () => {
  for (const { acts } of kinds) {
    const meanings = new Map<string, string>()
    for (const { tindakan, fields, ke } of acts)
      for (const [name, schema] of [fields, ...Object.values(ke)].flatMap((one) => Object.entries(one))) {
        const meaning = JSON.stringify(schema, (key, value) => (NARROWING.test(key) ? undefined : value))
        assert.equal(meanings.get(name) ?? meaning, meaning, `${tindakan}: ${name}`)
        assert.ok(!['langkah', 'urutan', 'tindakan', 'peristiwa_id', 'perkara_id', 'ke'].includes(name), name)
        meanings.set(name, meaning)
      }
  }
})
