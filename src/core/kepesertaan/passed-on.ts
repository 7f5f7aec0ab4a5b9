/** The source of a fact that a new family has from the one that it left, which keeps its own aid. */
export const FROM_SPLIT = 'keluarga_asal'

/** The source of the facts that end a holder's recorded aid and give it to the heir. Both stand in one note. */
export const PASSED = 'beralih'

/** The same where the ministry has answered about one of the two. Such facts rank like its answers. */
export const PASSED_ANSWER = 'jawaban_beralih'

export const PASSED_ON: readonly string[] = [PASSED, PASSED_ANSWER]

/** The sources of all facts that follow from life events. */
export const FROM_EVENTS: readonly string[] = [FROM_SPLIT, ...PASSED_ON]
