import type { VNode } from 'preact'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import type { Wilayah } from '../../../core/wilayah/wilayah.ts'
import type { PickedPlace, PlaceChooser, TypedSearch } from '../place/choose-place.tsx'
import type { PlaceAsker } from '../place/place-pages.tsx'
import type { FormContext } from './question-pages.tsx'
import { wordsOfQuestion } from './question-words.ts'
import type { GivenAnswer } from '../../../core/form/journey.ts'

/**
 * The question where somebody lives: first the village, one level at a time or by name, then the address as far as it
 * is known.
 */
export class PlaceQuestion {
  readonly #pilih: PlaceChooser
  readonly #say: (wilayah: Wilayah) => string

  constructor(pilih: PlaceChooser, say: (wilayah: Wilayah) => string) {
    this.#pilih = pilih
    this.#say = say
  }

  /** Returns the page that asks for the village, or the first fields of the question when one is chosen. `cari`: what was typed on the start page. */
  ask(
    isian: FormContext,
    kembali: string,
    query: { wilayah?: string; di?: string; ganti?: string },
    typed: GivenAnswer,
    cari = '',
  ): PickedPlace | { typed: GivenAnswer } {
    const { wilayah, di, ganti } = query
    const isFirst = wilayah === undefined && di === undefined && !ganti
    if (isFirst && typed['kode_desa'] !== undefined) return { typed }
    if (isFirst && cari !== '' && !isian.kata.isFormerPlace) {
      const { hasil, desa } = this.#pilih.searchTyped(isian.context, cari)
      const [only, other] = desa
      if (hasil !== 'desa' || !only || other) return this.search(isian, kembali, { cari })
      return this.ask(isian, kembali, { wilayah: only.kode }, typed)
    }
    const asked = this.#pilih.ask(isian.context, placeAskerOf(isian, kembali), {
      ...(wilayah !== undefined && { wilayah }),
      ...(di !== undefined && { di }),
    })
    return 'page' in asked ? asked : { typed: { ...typed, kode_desa: asked.kode } }
  }

  search(isian: FormContext, kembali: string, typed: TypedSearch): PickedPlace {
    return this.#pilih.search(isian.context, placeAskerOf(isian, kembali), typed)
  }

  /** Shows the chosen village in the form, with a link to choose another. */
  chosen(isian: FormContext, typed: GivenAnswer): VNode | null {
    const kode = typed['kode_desa'] ?? ''
    const { usul } = wordsIn(isian.context.bahasa)
    const tanya = wordsOfQuestion(isian.kata, 'tempat')
    const href = addressOf(isian.context.bahasa, placeAskerOf(isian, '').mulai)
    const row = {
      key: tanya.isian?.['kode_desa']?.label ?? '',
      value: this.say(kode),
      actions: [{ href, text: usul.desaUbah }],
    }
    return (
      <>
        <SummaryList rows={[row]} />
        <input type="hidden" name="kode_desa" value={kode} />
      </>
    )
  }

  /** The village of a code, as text. */
  say(kode: string): string {
    const wilayah = this.#pilih.find(kode)
    return wilayah === null ? kode : this.#say(wilayah)
  }
}

function placeAskerOf({ context, kata, dasar, hide }: FormContext, kembali: string): PlaceAsker {
  const { judul, petunjuk: pembuka = '' } = wordsOfQuestion(kata, 'tempat')
  const petunjuk = kata.isFormerPlace ? pembuka : wordsIn(context.bahasa).cek.tinggalSekarang
  const path = `${dasar}/tempat`
  return { path, judul, pembuka, petunjuk, kembali, mulai: `${path}?ganti=ya`, opensCase: true, hide }
}
