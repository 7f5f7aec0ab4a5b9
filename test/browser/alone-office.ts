import assert from 'node:assert/strict'
import { readBoldText } from '../support/files/pdf-text.ts'
import type { Site } from './alone-site.ts'
import type { Clerk } from './clerk.ts'
import { clickFirst, listSeen } from './hand.ts'

type Fields = Readonly<Record<string, string>>
export interface Ticket {
  tiket: string
  pin: string
}

export const DESA = '3201011001'
export const DASAR = 'SK 821/2/2026'

/** Opens an invitation, and makes a passkey. */
export async function useLink(site: Site, nama: string, text: string): Promise<Clerk> {
  const clerk = await site.browserOf(nama)
  await clerk.page.goto(/\/petugas\/undangan\/\w+/.exec(text)?.[0] ?? assert.fail(text))
  await clerk.go('Buat kunci sandi di perangkat ini')
  return clerk
}

/** Lilis, the administrator, invites these officers, and each makes a passkey. */
export async function invite(
  site: Site,
  officers: readonly (readonly [nama: string, peran: string, kode_wilayah: string])[],
): Promise<void> {
  const lilis = await at(site, 'Lilis')
  await lilis.go('Undang tim')
  for (const [n, [nama, peran, desa]] of officers.entries())
    await lilis.enter({ [`tim.${n}.nama`]: nama, [`tim.${n}.peran`]: peran, [`tim.${n}.desa`]: desa })
  await lilis.send({ dasar: DASAR })
  const slips = await lilis.page.locator('.slip').allInnerTexts()
  for (const [n, [nama]] of officers.entries()) await useLink(site, nama, slips[n] ?? '')
}

/** The command line confirms Hendra, he confirms these officers, and Lilis records the contact and who signs. */
export async function confirmOffice(site: Site, officers: readonly string[]): Promise<void> {
  await site.command('petugas', 'akui', 'Hendra')
  const hendra = await at(site, 'Hendra')
  await hendra.go(`Periksa dan akui ${officers.length} akun`)
  await hendra.send()
  const lilis = await at(site, 'Lilis', 'admin_kabkota')
  await lilis.go('Isi kontak kantor')
  await lilis.send({ alamat_kantor: 'Jalan Bersih 1', jam_buka: 'Senin sampai Jumat' })
  await lilis.go('Catat penandatangan')
  await lilis.send({ nama: 'Rahmat Hidayat', jabatan: 'kepala_daerah', dasar: 'Kepmendagri 131/2025' })
}

/** Lilis stores a file of the existing register, and stands on its page. */
export async function importRegister(site: Site, name: string, file: string): Promise<Clerk> {
  const lilis = await at(site, 'Lilis', 'admin_kabkota')
  await lilis.go('Warga', 'Register yang sudah ada')
  await lilis.enter({ asal: 'SIKS-NG' })
  await lilis.attach('berkas', name, file)
  await lilis.go('Kirim berkas', 'Lihat perubahannya')
  await site.work()
  await lilis.page.reload()
  await lilis.go('Simpan ke register')
  await site.work()
  await lilis.page.reload()
  return lilis
}

/** Hendra confirms what the one file that waits for him says about aid. */
export async function confirmImport(site: Site): Promise<void> {
  const hendra = await at(site, 'Hendra')
  await hendra.go('Periksa catatan bantuan')
  await hendra.sees('1 keluarga atau berkas menunggu Anda')
  await hendra.go('Periksa 1 catatan')
  await hendra.send()
  await site.work()
}

/** An officer on their home page, signed in again if the session has ended. `peran`: for those who have several. */
export async function at(site: Site, nama: string, peran?: string): Promise<Clerk> {
  const clerk = await site.browserOf(nama)
  const { page } = clerk
  await page.goto('/petugas')
  if (page.url().includes('/masuk')) await clerk.go('Masuk dengan kunci sandi')
  const role = `button[name=peran][value="${peran}"]`
  if (!peran || !(await page.evaluate((one) => document.querySelector(one) !== null, role))) return clerk
  if ((await listSeen(page, role)).length === 0) await clickFirst(page, { selector: '.who summary' })
  await clerk.press(role)
  return clerk
}

/** Answers the questions of the public form of a proposal in the order in which they come, and sends it. */
export async function propose(site: Site, answers: Fields): Promise<Ticket> {
  const warga = await site.browserOf('warga')
  const { page } = warga
  await page.goto('/')
  await warga.go('Usulkan')
  while (!page.url().endsWith('/periksa')) {
    const asked = await listSeen(page, 'main [name]', 'name')
    const before = await warga.read()
    await warga.enter(Object.fromEntries(Object.entries(answers).filter(([name]) => asked.includes(name))))
    // the village is looked for first, then chosen among those that were found
    const isFound = await clickFirst(page, { selector: 'main [type=radio][name=wilayah]' })
    const isSearch = asked.includes('cari') && !isFound
    await warga.press(`main form${isSearch ? ':has([name=cari])' : ''} button`)
    assert.notEqual(await warga.read(), before)
  }
  await warga.press('form[action$="/kirim"] button')
  const [tiket = '', pin = ''] = await listSeen(page, 'strong.kode')
  return { tiket, pin }
}

/** A citizen opens their case with ticket and PIN, and reads these sentences. */
export async function reads(
  site: Site,
  { tiket, pin }: Ticket,
  ...sentences: readonly (string | RegExp)[]
): Promise<Clerk> {
  const warga = await site.browserOf('warga')
  await warga.page.goto('/kasus')
  await warga.enter({ tiket, pin })
  await warga.press('main form button')
  await warga.unfoldParts()
  await warga.sees(...sentences)
  return warga
}

/** What `/cek` tells anybody who knows a person's village, name and day of birth. */
export async function check(site: Site, person: Fields): Promise<Clerk> {
  const warga = await site.browserOf('warga')
  await warga.page.goto('/')
  await warga.go('Cek status')
  await warga.enter({ cari: 'Pondok Rajeg' })
  await warga.go('Cari desa')
  await warga.tick('Pondok Rajeg')
  await warga.go('Lanjut')
  await warga.enter(person)
  await warga.press('main form button')
  return warga
}

/** Finds somebody by name, and opens their page. */
export async function openPerson(clerk: Clerk, nama: string): Promise<void> {
  await clerk.go('Warga')
  await clerk.enter({ nama })
  await clerk.go('Cari', nama, 'Orangnya datang atau menelepon')
}

/** Reads the ticket and PIN that a page hands out. */
export async function readTicket(clerk: Clerk): Promise<Ticket> {
  const text = await clerk.read()
  const [, tiket = '', pin = ''] = /(3201-?\w{4}-?\w{4})\b.*?PIN:? (\d{6})/.exec(text) ?? assert.fail(text)
  return { tiket, pin }
}

/** Rina prints the letters that wait, and records that they were handed over. Returns their bold words. */
export async function handLetters(site: Site): Promise<string[]> {
  const rina = await at(site, 'Rina')
  await rina.go('Tugas', 'Surat untuk diserahkan')
  const [print] = /Cetak \d+ surat/.exec(await rina.read()) ?? assert.fail('no letter waits')
  const letters = readBoldText(await rina.download(print))
  await rina.send()
  return letters
}

/** A verifier prints the office's letters for the villages. Returns their bold words. */
export async function printDecisions(site: Site, nama = 'Budi'): Promise<string[]> {
  const clerk = await at(site, nama, 'verifikator')
  await clerk.go('Kirim surat keputusan')
  const [print] = /Cetak \d+ surat keputusan/.exec(await clerk.read()) ?? assert.fail('no letter waits')
  return readBoldText(await clerk.download(print))
}

/** The ticket and PIN that stand in a letter to this person. */
export function findTicket(letters: readonly string[], nama: string): Ticket {
  // in a letter of their own, or behind their name in the family's
  const before = `(?:(?:Kabar untuk|, tentang) ${nama} (?:(?!Kabar).)*|${nama}[^\\d:]* )`
  const printed = new RegExp(`${before}(3201 \\w{4} \\w{4}) (\\d{6})`)
  const [, tiket = '', pin = ''] = printed.exec(letters.join('\n')) ?? assert.fail(letters.join('\n'))
  return { tiket, pin }
}

/** Presses the main button of a list on the month's page. */
export async function takeTurn(clerk: Clerk, daftar: string, button: string): Promise<void> {
  await clerk.go('Bulan ini')
  if (daftar !== 'usulan') await clerk.press(clerk.page.locator('main .chips a', { hasText: daftar }))
  await clerk.go(button)
}

/** Hendra opens a page that the month's page names. */
export async function openStep(site: Site, nama: string): Promise<Clerk> {
  const hendra = await at(site, 'Hendra')
  await hendra.go('Bulan ini', nama)
  return hendra
}

/** A frozen list gets its letter: Hendra prints it, Sri uploads the signed paper, and Hendra endorses it. */
export async function endorse(site: Site, daftar: string, nomor_surat: string): Promise<void> {
  const hendra = await at(site, 'Hendra')
  await takeTurn(hendra, daftar, 'Cetak surat')
  await signLetter(site, daftar, await printLetter(hendra, nomor_surat))
}

/** What goes to the regent's desk. */
export interface Letter {
  kode_cek: string
  surat: Buffer
  lampiran: Buffer
}

/** From the form of a list's letter, the head prints the letter and its annex. */
export async function printLetter(head: Clerk, nomor_surat: string): Promise<Letter> {
  await head.send({ nomor_surat })
  const [, kode_cek = ''] = /Kode cek (\S+)/.exec(await head.read()) ?? []
  const surat = await head.download(nomor_surat)
  return { kode_cek, surat, lampiran: await head.download('Unduh, untuk dibaca') }
}

/** The letter comes back signed. Sri uploads it; Hendra looks at her scan and endorses the list. */
export async function signLetter(site: Site, daftar: string, { kode_cek, surat }: Letter): Promise<void> {
  const scan = Buffer.concat([surat, Buffer.from('\n% signed and scanned')])
  const sri = await at(site, 'Sri', 'verifikator')
  await takeTurn(sri, daftar, 'Unggah surat bertanda tangan')
  await sri.attach('berkas', 'pindaian.pdf', scan)
  await sri.send({ tanda_tangan: 'basah', kode_cek })
  const hendra = await at(site, 'Hendra')
  await takeTurn(hendra, daftar, 'Periksa surat dan sahkan')
  assert.ok(scan.equals(await hendra.download('Basah, di kertas')))
  await hendra.go('Sahkan daftar ini')
  await site.work()
}

/** Nining agrees to what a verifikator has copied from the document of an outside party, and the jobs carry it out. */
export async function agree(site: Site, tindakan: string): Promise<void> {
  const nining = await at(site, 'Nining')
  await nining.go('Setujui yang diajukan')
  await nining.sees(tindakan)
  await nining.go('Setujui dan simpan')
  assert.deepEqual(await listSeen(nining.page, 'main .problem'), [])
  await site.work()
}

/** Hendra prepares the files of an endorsed list, and takes its table. */
export async function takeHandOver(site: Site, daftar: string): Promise<string> {
  const hendra = await at(site, 'Hendra')
  await takeTurn(hendra, daftar, 'Siapkan berkas')
  await hendra.send()
  return String(await hendra.download('daftar.csv'))
}

/** Sri copies the ministry's receipt for a list. It counts once `agree` has followed. */
export async function copyReceipt(site: Site, daftar: string, dokumen: Fields): Promise<void> {
  const sri = await at(site, 'Sri', 'verifikator')
  await takeTurn(sri, daftar, 'Catat tanda terima')
  await sri.send(dokumen)
}

/** Sri sends a file of the ministry, and stands on the page of its differences. */
export async function compareAnswer(site: Site, file: string, about: Fields): Promise<Clerk> {
  const sri = await at(site, 'Sri', 'verifikator')
  await sri.go('Kirim berkas jawaban')
  await sri.attach('berkas_jawaban', 'jawaban.csv', file)
  await sri.send({ ...about, wilayah: '3201' })
  await sri.sees('Periksa dulu')
  await sri.send()
  await site.work()
  await sri.page.reload()
  return sri
}

/** Sri types what the ministry's screen says about one person, and stands on the page of its differences. */
export async function typeAnswer(site: Site, nama: string, answer: Fields): Promise<Clerk> {
  const sri = await at(site, 'Sri', 'verifikator')
  await openPerson(sri, nama)
  await sri.go('Ketik jawaban kementerian')
  await sri.send(answer)
  return sri
}

/** From the page of an answer's differences, two officers record it. */
export async function recordAnswer(site: Site, verifikator: Clerk, nomor_dokumen: string): Promise<void> {
  await verifikator.go('Catat jawaban ini')
  await verifikator.send({ nomor_dokumen })
  await agree(site, 'Catat jawaban')
}

/** Sri copies an outside party's document onto one case of a queue, and Nining agrees on the case's page. */
export async function recordOnCase(site: Site, queue: string, nama: string, fields: Fields): Promise<void> {
  const sri = await at(site, 'Sri', 'verifikator')
  await sri.go('Tugas', queue, nama)
  await sri.send(fields)
  const nining = await at(site, 'Nining')
  await nining.go('Tugas', queue, nama, 'Setujui dan simpan')
  await site.work()
}
