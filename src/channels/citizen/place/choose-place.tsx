import type { VNode } from 'preact'
import { type Static, Type } from 'typebox'
import type { PageContext } from '../../../platform/web/page.tsx'
import { readKode, type Wilayah, type WilayahList } from '../../../core/wilayah/wilayah.ts'
import { CariDesa, type VillageSearch } from '../../../core/wilayah/village-search.ts'
import { isOutside, OutsidePage, takesNoCase } from './outside-pages.tsx'
import { EVERYWHERE, type PlaceAsker, VillagesPage, PlacePage } from './place-pages.tsx'

/** A page to answer with. */
export interface PickedPlace {
  status: number
  page: VNode
}

/** The search field of a place page. */
export const SearchBody = Type.Object({
  cari: Type.String({ maxLength: 200, default: '' }),
  di: Type.Optional(Type.String({ maxLength: 20 })),
})
export type TypedSearch = Static<typeof SearchBody>

const MIN_SEARCH_CHARACTERS = 3

/** Lets the reader choose a village, one level at a time or by name, for every form that asks for one. */
export class PlaceChooser {
  readonly #wilayah: WilayahList
  readonly #desa: CariDesa

  constructor(wilayah: WilayahList) {
    this.#wilayah = wilayah
    this.#desa = new CariDesa(wilayah)
  }

  /** Returns the chosen village, or the page that asks for the next level: at first those of the reader's regency. */
  ask(
    context: PageContext,
    asal: PlaceAsker,
    query: { wilayah?: string; di?: string },
  ): Wilayah | PickedPlace {
    const { home } = context.service ?? {}
    const isFirst = query.wilayah === undefined && query.di === undefined
    if (isFirst && home) return this.page(context, asal, this.find(home.kode_kabkota), false)
    if (query.wilayah === EVERYWHERE) return this.page(context, asal, null, false)
    const chosen = this.find(query.wilayah)
    const outside = this.refuse(context, asal, chosen)
    if (outside) return { status: 200, page: outside }
    if (chosen?.tingkat === 4) return chosen
    // `di` names the submitted level: a form sent without a choice is shown again with an error
    const isWrong = chosen === null && (query.wilayah !== undefined || query.di !== undefined)
    return this.page(context, asal, isWrong ? this.find(query.di) : chosen, isWrong)
  }

  /** For a place that is not served, the page that says where to go; otherwise null. */
  refuse(
    context: PageContext,
    { path, mulai, opensCase }: Pick<PlaceAsker, 'path' | 'mulai' | 'opensCase'>,
    place: Wilayah | null,
  ): VNode | null {
    if (place === null || !(opensCase ? takesNoCase : isOutside)(context, place.kode)) return null
    return <OutsidePage context={{ ...context, path }} daerah={this.nameRegency(place.kode)} mulai={mulai} />
  }

  /** The name of the regency that a place lies in; of a province, its own. */
  nameRegency(kode: string): string {
    return this.#wilayah.nama(kode.slice(0, 4))
  }

  page(context: PageContext, asal: PlaceAsker, induk: Wilayah | null, isWrong: boolean): PickedPlace {
    const galat = isWrong ? { galat: 'pilih' as const } : {}
    const place = { context: { ...context, path: asal.path }, asal, wilayah: this.#wilayah, induk }
    return { status: isWrong ? 422 : 200, page: <PlacePage {...place} {...galat} /> }
  }

  /** Result of a search for a village. `di` is the code of the region chosen before. */
  search(context: PageContext, asal: PlaceAsker, { cari, di }: TypedSearch): PickedPlace {
    const known = this.find(di)
    if (cari.replace(/[^\p{L}\p{N}]/gu, '').length >= MIN_SEARCH_CHARACTERS) {
      const hasil = known ? this.#desa.find(cari, known.kode) : this.searchTyped(context, cari)
      return { status: 200, page: <VillagesPage {...{ context, asal, hasil, cari }} di={known?.kode} /> }
    }
    const place = { context: { ...context, path: asal.path }, asal, wilayah: this.#wilayah, induk: known }
    return { status: 422, page: <PlacePage {...place} galat="cari" cari={cari} /> }
  }

  /** The villages that a typed name can mean. */
  searchTyped(context: PageContext, cari: string): VillageSearch {
    return this.#desa.find(cari, context.service?.home?.kode_kabkota ?? '')
  }

  /** The region with this code, typed or chosen; null when it does not exist. */
  find(typed: string | undefined): Wilayah | null {
    const kode = readKode(typed ?? '')
    return kode === null ? null : this.#wilayah.find(kode)
  }
}
