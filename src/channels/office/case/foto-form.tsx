import { say } from '../../../platform/lib/language.ts'
import { ACT_FORM } from '../forms/act-form.tsx'

/** The form for a photo of the visit. On a telephone it opens the camera. */
export function FotoForm({ action, result }: { action: string; result: string }) {
  return (
    <form method="post" action={action} enctype="multipart/form-data" class="card">
      <FotoField result={result} />
      <button class="plain">{say('foto.tambah')}</button>
    </form>
  )
}

/** The same as a part of the form of the steps, so that what was typed there comes back with the photo's result. */
export function FotoPart({ result }: { result: string }) {
  return (
    <div class="card" id="foto-kunjungan">
      <FotoField result={result} form={ACT_FORM} />
      <button class="plain" form={ACT_FORM} formaction="#foto-kunjungan" name="simpan_foto" value="ya">
        {say('foto.tambah')}
      </button>
    </div>
  )
}

function FotoField({ result, form }: { result: string; form?: string }) {
  return (
    <>
      <label for="foto">
        <strong>{say('foto')}</strong>
        <span class="hint">{say('foto.petunjuk')}</span>
      </label>
      {result !== '' && (
        <strong class={result === 'ada' ? 'tag good' : 'galat'} role="status">
          {say(`foto.${result}`)}
        </strong>
      )}
      <input id="foto" name="foto" type="file" accept="image/jpeg,image/png,image/webp" form={form} />
    </>
  )
}
