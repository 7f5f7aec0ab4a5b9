import { say } from '../../../platform/lib/language.ts'

/** The script shows it, and fills the field `name` with the phone's position. `isExact`: the form asks for consent to that. */
export function PlaceButton({ name, isExact = false }: { name: string; isExact?: boolean }) {
  return (
    <button
      type="button"
      class="plain"
      data-titik={name}
      data-kasar={say('titik.kasar')}
      data-gagal={say('titik.gagal')}
      {...(isExact && { 'data-tepat': '' })}
      hidden
    >
      {say('titik.ambil')}
    </button>
  )
}
