import type { Act } from '../../../../platform/audit/act.ts'
import { isHeld, type Payment } from '../../../../benefits/pembayaran/public.ts'
import type { AidPart, MyAid, ShownAid, Stop } from '../own-case.ts'
import type { Tie } from '../../../../administration/akses/ticket/tie.ts'
import { findWithheld } from '../../../../administration/akses/ticket/find-withheld.ts'

interface Page {
  saya: MyAid
  bantuan: AidPart | null
}

/**
 * The village prints a card and sees its PIN, so a card tells what the family gets, when it was paid, and that aid has stopped or
 * is held. It gives no reason, and no amount that tells who counts for what. Every field that passes is named here.
 */
export async function limitToCard(act: Act, tie: Tie, { saya, bantuan }: Page): Promise<Page> {
  const withheld = await findWithheld(act, tie)
  const isTold = ({ program }: { program: string }): boolean => !withheld.includes(program)
  const news = saya.payments.filter(isTold)
  const stopped = saya.stops.filter(isTold).map(({ program }) => stopOf(program))
  const held = [...Map.groupBy(news, ({ program }) => program)]
    .filter(
      ([program, [newest]]) => newest && isHeld(newest) && stopped.every((one) => one.program !== program),
    )
    .map(([program]): Stop => ({ ...stopOf(program), isHeld: true }))
  const list = (bantuan?.list ?? []).map((one) =>
    isTold(one.program) ? one : { ...one, isReceiving: false, payments: [] },
  )
  return {
    saya: {
      reach: saya.reach,
      isCard: true,
      isProtected: saya.isProtected,
      today: saya.today,
      payments: listPaid(news),
      local: saya.local ?? [],
      stops: [...stopped, ...held],
      turns: saya.turns,
    },
    bantuan: bantuan && limitList(bantuan, list),
  }
}

/** These programmes as a card shows them. Their order would tell how near the family is to each. */
export function limitList(aid: AidPart, list: readonly ShownAid[]): AidPart {
  return {
    periode: aid.periode,
    isRecorded: aid.isRecorded,
    contestUntil: aid.contestUntil,
    isNewcomer: aid.isNewcomer === true,
    list: list
      .map(limitAid)
      .toSorted((a, b) => Number(b.isReceiving) - Number(a.isReceiving) || compareNames(a, b)),
  }
}

function stopOf(program: string): Stop {
  return { program, alasan: null, words: null, waktu: null }
}

function compareNames(a: ShownAid, b: ShownAid): number {
  return a.program.program.localeCompare(b.program.program, 'en')
}

function limitAid(aid: ShownAid): ShownAid {
  const { program, isReceiving, jumlah, alasan, payments } = aid
  const plain = isReceiving ? 'program.tercatat' : 'kementerian.tidak_tercantum'
  return {
    program,
    isReceiving,
    whose: aid.whose,
    isAsked: aid.isAsked,
    isProposed: aid.isProposed,
    ...(aid.insured && { insured: aid.insured }),
    ...(isReceiving && aid.awaitsNik && { awaitsNik: true }),
    ...(aid.isPlaceOnly && { isPlaceOnly: true }),
    jumlah: isReceiving && program.komponen.length === 0 ? jumlah : null,
    alasan: alasan === 'program.berakhir' ? alasan : plain,
    nasihat: [],
    decided: null,
    payments: listPaid(payments),
    payDays: isReceiving ? (aid.payDays ?? []) : [],
  }
}

function listPaid(payments: readonly Payment[]): Payment[] {
  return payments
    .filter(({ keadaan }) => keadaan === 'dibayar')
    .map((one) => ({
      program: one.program,
      periode: one.periode,
      keadaan: one.keadaan,
      tanggal: one.tanggal,
      ...(one.isUndated && { isUndated: true }),
      lewat: one.lewat,
      jatuh_tempo: one.jatuh_tempo,
      individu_id: one.individu_id,
      keluarga_id: one.keluarga_id,
      arti: null,
      kata_pengirim: null,
      jumlah: null,
    }))
}
