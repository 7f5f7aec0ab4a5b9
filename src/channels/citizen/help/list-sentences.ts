import { wordsIn } from '../../../platform/lib/words/words.ts'
import { readOutActs, readOutTicket } from '../case/read/read-out-case.ts'
import { readOutCheck } from '../check/read-out-check.ts'
import { PENGADUAN_FORM } from '../complain/questions.ts'
import type { Question } from '../../../core/form/journey.ts'
import { type FormWords, wordsOfQuestion } from '../form/question-words.ts'
import { readOut } from '../form/read-out.ts'
import { readOutFront, readOutWays } from '../front/ways.ts'
import { sayLeave } from '../leave/leave-routes.ts'
import { LEAVE_FORM } from '../leave/questions.ts'
import { SANGGAHAN_FORM } from '../object/questions.ts'
import { saySanggahan } from '../object/say-sanggahan.ts'
import { readOutPlace } from '../place/read-out-place.ts'
import { USUL } from '../propose/questions.ts'
import { sayWishes } from '../propose/say-usul.ts'
import { readOutVisit } from '../visit/read-out-visit.ts'
import type { AudioLanguage } from './audio.ts'

const LEVELS = [1, 2, 3, 4] as const

/** Every sentence that a question to citizens can have, each once. */
export function listSentences(bahasa: AudioLanguage): string[] {
  const { aduan, usul, cek, kasus } = wordsIn(bahasa)
  const forms: readonly [readonly Question[], Pick<FormWords, 'pertanyaan'>][] = [
    [USUL, sayWishes(bahasa)],
    [SANGGAHAN_FORM, saySanggahan(bahasa)],
    [PENGADUAN_FORM, aduan],
    [LEAVE_FORM, sayLeave(bahasa)],
  ]
  const asked = forms.flatMap(([questions, words]) =>
    questions.flatMap(({ nama, kendali }) => readOut(wordsOfQuestion(words, nama), kendali)),
  )
  const titles = [usul.diri, usul.keluarga, usul.lain].flatMap(({ judul }) => Object.values<string>(judul))
  const check = [
    cek.judul,
    cek.pembuka,
    ...LEVELS.flatMap((one) => readOutPlace(bahasa, one, true)),
    ...readOutCheck(bahasa),
  ]
  const own = [...readOutTicket(bahasa), ...readOutActs(bahasa, Object.keys(kasus.tindakan.aksi))]
  return [
    ...new Set([
      ...asked,
      ...titles,
      usul.desaPetunjuk,
      usul.koreksi.benar,
      usul.laporan.judul,
      usul.laporan.petunjuk,
      ...readOutVisit(bahasa),
      ...check,
      ...own,
      ...[true, false].flatMap((hasSms) => readOutFront(bahasa, hasSms)),
      ...Object.values(readOutWays).flatMap((read) => read(bahasa)),
    ]),
  ]
}
