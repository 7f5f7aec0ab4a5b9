import { Type } from 'typebox'
import { sql } from 'kysely'
import { reachKabar } from '../../core/kabar/kabar-store.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { handTiketAs, TiketAndPin } from '../../core/perkara/citizen/tiket.ts'
import { ANSWER_DAYS } from './limits.ts'
import { sanggahan } from './steps.ts'
import { CitizenText } from '../../core/perkara/fields.ts'

/**
 * Asks the person objected to for an answer. They are told the reason but not who objected, and get their own ticket
 * and PIN. They have at least seven days, counted from the day on which they are told.
 */
export const askAnswer = defineAct(sanggahan, 'askAnswer', {
  correction: { final: 'minta_jawaban' },
  ke: { menunggu_jawaban: {} },
  fields: { jawab_hari: Type.Optional(Type.Integer({ minimum: ANSWER_DAYS, maximum: 60 })) },
  hands: TiketAndPin,
  kabar: 'sanggahan.jawab',
  blocked: ({ individu_id }) => (individu_id === null ? 'sanggahan.belum_dikenal' : null),
  async write(act, cases) {
    for (const [hari, same] of Map.groupBy(cases, ({ input }) => input.jawab_hari ?? ANSWER_DAYS))
      await sql`update sanggahan set jawab_hari = ${hari}
        where perkara_id = any (${same.map(({ perkara }) => perkara.perkara_id)}::uuid[])`.execute(act.tx)
  },
  hand: handTiketAs('subjek'),
})

/** The person has received the letter with the ticket: the time to answer starts today. */
export const recordTold = defineAct(sanggahan, 'recordTold', {
  correction: { final: 'sampai' },
  ke: { menunggu_jawaban: {} },
  blocked: ({ rinci }) => (rinci.jawab_sampai === null ? null : 'sanggahan.sudah_diberi_tahu'),
  write: (act, cases) =>
    reachKabar(
      act,
      cases.map(({ perkara }) => perkara),
      { isInPerson: true },
    ),
})

/**
 * The person's answer, through any channel: with their ticket, or to the officer who brings the letter. They may
 * answer several times.
 */
export const answerSanggahan = defineAct(sanggahan, 'answerSanggahan', {
  correction: { final: 'keterangan' },
  ke: { menunggu_kunjungan: { kata: CitizenText() } },
  aside: true,
})

/**
 * The time to answer has ended. No answer only means that an officer visits; the person is told about the visit and
 * may still answer.
 */
export const endAnswerTime = defineAct(sanggahan, 'endAnswerTime', {
  ke: { menunggu_kunjungan: {} },
  kabar: 'sanggahan.kunjungan',
})
