import type { Saga, Story, StoryName } from '../../demo/simulasi/month/stage.ts'
import type { DemoBahasa, Text } from './demo-words.ts'

/** What happens to somebody in the demo. test/flow/stories.ts holds each sentence against the register. */
export const STORIES = {
  perubahan: [
    { id: 'Tanggal lahirnya keliru di register.', en: 'The register had a wrong date of birth.' },
    { id: 'Ia minta diperbaiki, dan itu dilakukan.', en: 'A correction was asked for, and was made.' },
  ],
  kelahiran: [
    { id: 'Bayinya lahir.', en: 'Her baby was born.' },
    { id: 'Bayinya ikut dijamin kesehatannya.', en: 'The baby has health insurance through her.' },
  ],
  janda: [
    { id: 'Suaminya meninggal.', en: 'Her husband died.' },
    { id: 'Sekarang ia kepala keluarga.', en: 'She is now the head of the family.' },
    { id: 'Bantuan pangannya jalan terus.', en: 'Her food aid goes on.' },
  ],
  perkawinan: [
    { id: 'Ia menikah.', en: 'She married.' },
    { id: 'Sekarang ia tercatat di keluarga baru.', en: 'She is now recorded in a new family.' },
  ],
  perceraian: [
    { id: 'Ia bercerai.', en: 'She divorced.' },
    { id: 'Sekarang ia kepala keluarganya sendiri.', en: 'She is now the head of her own family.' },
  ],
  kepergian: [
    { id: 'Suaminya bekerja di luar negeri.', en: 'Her husband works abroad.' },
    { id: 'Selama itu ia kepala keluarga.', en: 'Meanwhile she is the head of the family.' },
  ],
  kunjungan: [
    {
      id: 'Petugas datang untuk memperbarui data keluarganya.',
      en: 'An officer came to bring her family’s data up to date.',
    },
    {
      id: 'Kehamilannya dan sekolah anaknya dicatat.',
      en: 'Her pregnancy and her child’s school were recorded.',
    },
  ],
  register: [
    { id: 'Datanya berasal dari daftar lama desanya.', en: 'Her data came from her village’s old list.' },
    {
      id: 'Dengan tiketnya ia bisa membaca siapa yang membuka datanya.',
      en: 'With her ticket she can read who has opened her data.',
    },
  ],
  pindah: [
    { id: 'Pindah ke kabupaten lain.', en: 'Moved to another regency.' },
    {
      id: 'Datanya ikut, dan ia terdaftar sekali saja.',
      en: 'The data moved along, and are listed only once.',
    },
  ],
  tetap: [
    {
      id: 'Diberi tahu bahwa mungkin ia harus keluar dari daftar.',
      en: 'Was told of a proposal to leave the list.',
    },
    { id: 'Ia menjawab, dan tetap di dalamnya.', en: 'Answered, and stayed on it.' },
  ],
  mampu: [
    { id: 'Sudah mampu: peringkatnya naik ke desil 8.', en: 'Is no longer poor: the rank rose to decile 8.' },
    {
      id: 'Ia diberi tahu, punya 14 hari untuk menjawab, lalu keluar dari daftar.',
      en: 'Was told, had 14 days to answer, and then left the list.',
    },
  ],
  jaminan: [
    {
      id: 'Jaminan kesehatannya berakhir karena ia dijamin tempat kerjanya.',
      en: 'State health insurance ended because an employer took it over.',
    },
    {
      id: 'Atas permintaan rumah sakit, jaminan itu diaktifkan lagi.',
      en: 'At a hospital’s request it was made active again.',
    },
  ],
  pengganti: [
    {
      id: 'Mendapat tempat jaminan kesehatan yang menjadi kosong.',
      en: 'Got a place in health insurance that had become free.',
    },
  ],
  kejadian: [
    { id: 'Mengungsi karena banjir.', en: 'She fled from a flood.' },
    { id: 'Didata di tenda, tanpa NIK.', en: 'She was recorded in a tent, without an identity number.' },
  ],
  rujukan: [
    { id: 'Mengusulkan diri tanpa NIK.', en: 'Asked to be listed without an identity number (NIK).' },
    {
      id: 'Usulannya jalan terus, dan Dukcapil membuatkan NIK-nya.',
      en: 'The proposal went on, and the civil registry issued the number.',
    },
  ],
  kelompok: [
    {
      id: 'Tinggal di rumah singgah, tanpa kartu keluarga di sana.',
      en: 'Lives in a shelter, without a family card there.',
    },
  ],
} as const satisfies Record<StoryName, readonly Text[]>

/** The stories that were played, with their words. A demo that an earlier version played may have others: they are left out. */
export function tellStories(played: Saga['stories'], bahasa: DemoBahasa): (Story & { kata: string })[] {
  return Object.entries(STORIES).flatMap(([name, sentences]) => {
    const story = played[name as StoryName]
    return story ? [{ ...story, kata: sentences.map((one) => one[bahasa]).join(' ') }] : []
  })
}
