import type { Recalled } from '../../../core/table/checks/remember-checks.ts'
import { isAid } from '../../../core/table/vocabulary/mark-words.ts'
import { DAFTAR } from '../read/layout/sections.ts'
import type { Susunan } from '../read/layout/susunan.ts'

/** What the office has answered to the checks of earlier imports with this head, for this programme. */
export function recallAnswers({ dipastikan = [], jawaban }: Susunan): Recalled {
  const daftar = jawaban?.[DAFTAR] ?? ''
  return { marks: dipastikan, scope: isAid(daftar) ? daftar : '' }
}
