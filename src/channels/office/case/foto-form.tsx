import { say } from '../frame/words.ts'

/** The form for a photo of the visit. On a telephone it opens the camera. */
export function FotoForm({ action, result }: { action: string; result: string }) {
  const isAdded = result === 'ada'
  return (
    <form method="post" action={action} enctype="multipart/form-data" class="card">
      <label for="foto">
        <strong>{say('foto')}</strong>
        <span class="hint">{say('foto.petunjuk')}</span>
      </label>
      {result !== '' && (
        <strong class={isAdded ? 'tag good' : 'galat'} role="status">
          {say(`foto.${result}`)}
        </strong>
      )}
      <input id="foto" name="foto" type="file" accept="image/jpeg,image/png,image/webp" />
      <button class="plain">{say('foto.tambah')}</button>
    </form>
  )
}
