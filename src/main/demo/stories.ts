import type { Saga, Story, StoryName } from '../../demo/simulasi/month/stage.ts'
import type { OfficeBahasa } from '../../platform/lib/language.ts'
import { type TextKey, textOf } from '../../platform/lib/words/words.ts'

/** What happens to somebody in the demo. test/flow/stories.ts holds each sentence against the register. */
export const STORIES: Readonly<Record<StoryName, readonly TextKey[]>> = {
  perubahan: ['contoh.cerita.perubahan.0', 'contoh.cerita.perubahan.1'],
  kelahiran: ['contoh.cerita.kelahiran.0', 'contoh.cerita.kelahiran.1'],
  janda: ['contoh.cerita.janda.0', 'contoh.cerita.janda.1', 'contoh.cerita.janda.2'],
  perkawinan: ['contoh.cerita.perkawinan.0', 'contoh.cerita.perkawinan.1'],
  perceraian: ['contoh.cerita.perceraian.0', 'contoh.cerita.perceraian.1'],
  kepergian: ['contoh.cerita.kepergian.0', 'contoh.cerita.kepergian.1'],
  kunjungan: ['contoh.cerita.kunjungan.0', 'contoh.cerita.kunjungan.1'],
  register: ['contoh.cerita.register.0', 'contoh.cerita.register.1'],
  pindah: ['contoh.cerita.pindah.0', 'contoh.cerita.pindah.1'],
  tetap: ['contoh.cerita.tetap.0', 'contoh.cerita.tetap.1'],
  mampu: ['contoh.cerita.mampu.0', 'contoh.cerita.mampu.1'],
  jaminan: ['contoh.cerita.jaminan.0', 'contoh.cerita.jaminan.1'],
  pengganti: ['contoh.cerita.pengganti.0'],
  kejadian: ['contoh.cerita.kejadian.0', 'contoh.cerita.kejadian.1'],
  rujukan: ['contoh.cerita.rujukan.0', 'contoh.cerita.rujukan.1'],
  kelompok: ['contoh.cerita.kelompok.0'],
}

/** The stories that were played, with their words. A demo that an earlier version played may have others: they are left out. */
export function tellStories(played: Saga['stories'], bahasa: OfficeBahasa): (Story & { kata: string })[] {
  return Object.entries(STORIES).flatMap(([name, sentences]) => {
    const story = played[name as StoryName]
    return story ? [{ ...story, kata: sentences.map((key) => textOf(bahasa, key)).join(' ') }] : []
  })
}
