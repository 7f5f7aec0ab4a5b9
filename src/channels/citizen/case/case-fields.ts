import { Type } from 'typebox'
import { readTiket } from '../../../platform/lib/codes/crockford.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { MAX_REPORT, ReportBody } from './report-matter.ts'
import { CARA_SURAT } from './surat-pages.tsx'
import { ROUND_FIELD } from '../../../platform/http/round.ts'
import type { TicketPin } from '../../../administration/akses/ticket/holder.ts'

/** Ticket and PIN as they were typed. */
export const TicketBody = Type.Object({
  tiket: Type.String({ maxLength: 40, default: '' }),
  pin: Type.String({ maxLength: 20, default: '' }),
  ...ROUND_FIELD,
})

/** Ticket and PIN, encrypted into the page that they opened. */
const Session = Type.String({ maxLength: 400 })
export const SessionBody = Type.Object({ sesi: Session })

/** Opens a case under the key, or the reports with a secret number, or gives `laporan` one. With none, the key's own page. */
export const KeyBody = Type.Object({
  sesi: Session,
  urusan: Type.Optional(Uuid),
  laporan: Type.Optional(Uuid),
  rahasia: Type.Optional(Type.String({ maxLength: 200 })),
  /** The button's report once more, in case it was not filed because it repeats an open one. */
  ...Type.Partial(Type.Pick(ReportBody, ['id', 'kolom', 'program'])).properties,
  isi: Type.Optional(Type.String({ maxLength: MAX_REPORT })),
})

/** The letter of the person, and what its page asks for. */
export const SuratBody = Type.Object({
  sesi: Session,
  cara: Type.Enum([...CARA_SURAT]),
  desil: Type.Optional(Type.Enum(['ya'])),
})

/** A form of such a page; its own fields have the prefix `isi.`. */
export const ActionBody = Type.Object(
  {
    ...{ sesi: Session, id: Uuid, perkara_id: Uuid },
    tindakan: Type.String({ maxLength: 40 }),
    ke: Type.String({ maxLength: 40, default: '' }),
  },
  { additionalProperties: Type.String({ maxLength: 12_000 }) },
)

/** A request from such a page for one of its photos. */
export const FotoBody = Type.Object({ sesi: Session, foto_id: Uuid })

/** Reads ticket and PIN without spaces and hyphens, or says which of them has an invalid format. */
export function readTicketPin(body: {
  tiket: string
  pin: string
}): TicketPin | { fault: { tiket: boolean; pin: boolean } } {
  const tiket = readTiket(body.tiket)
  const pin = body.pin.replace(/[\s-]/g, '')
  const isPin = /^\d{6}$/.test(pin)
  return tiket === null || !isPin ? { fault: { tiket: tiket === null, pin: !isPin } } : { tiket, pin }
}

const ConsentField = Type.Optional(Type.String({ maxLength: 200 }))
export const ConsentBody = Type.Object({
  ...SessionBody.properties,
  kode: ConsentField,
  nama: ConsentField,
  keperluan: ConsentField,
  sendiri: ConsentField,
  perpanjang: ConsentField,
})
