import { useEffect, useState } from 'preact/hooks'
import type { Ponsel } from '../../../../fieldwork/kiriman/protocol.ts'
import { listOwners, type Owner, setPin, unlock } from '../keyring.ts'
import { findPonsel, type Line, type Trouble } from '../sender.ts'
import type { Shelf, Store } from '../store.ts'
import { Frame, MishapNote } from './frame.tsx'

export interface Opened {
  store: Store
  nama: string
}

interface LockProps {
  shelf: Shelf
  line: Line
  onOpen: (opened: Opened) => void
}

const PIN = /^\d{6,12}$/

/** Asks for the PIN. Who has none here, or has forgotten it, gets their key from the server. */
export function Lock({ shelf, line, onOpen }: LockProps) {
  const [owners, setOwners] = useState<readonly Owner[] | null>(null)
  const [at, setAt] = useState(0)
  const [isNew, setNew] = useState(false)
  useEffect(() => void listOwners(shelf, new Date()).then(setOwners, () => setOwners([])), [])
  if (owners === null) return null
  const owner = owners[at]
  if (isNew || !owner)
    return <NewPin shelf={shelf} line={line} onOpen={onOpen} onBack={owner && (() => setNew(false))} />
  const open = async (pin: string) => {
    const store = await unlock(shelf, owner, pin)
    if (store) onOpen({ store, nama: owner.nama })
    return store ? '' : 'PIN tidak cocok. Coba lagi.'
  }
  return (
    <Frame title={owner.nama} caption="Terkunci">
      {owner.unsent > 0 && <p class="note warn">{`${owner.unsent} kiriman belum diterima kantor.`}</p>}
      <PinForm key={owner.ponsel_id} label="PIN" button="Buka" onPin={open} />
      {owners.map(
        ({ nama }, n) =>
          n !== at && (
            <button type="button" onClick={() => setAt(n)}>
              {`Saya ${nama}`}
            </button>
          ),
      )}
      <button type="button" onClick={() => setNew(true)}>
        Lupa PIN, atau petugas baru
      </button>
    </Frame>
  )
}

function NewPin({ shelf, line, onOpen, onBack }: LockProps & { onBack: (() => void) | undefined }) {
  const [ponsel, setPonsel] = useState<Ponsel | Trouble | null>(null)
  const ask = () => void findPonsel(line).then(setPonsel)
  useEffect(ask, [])
  const keep = async (own: Ponsel, pin: string) => {
    if (!PIN.test(pin)) return 'Tulis 6 sampai 12 angka.'
    const store = await setPin(shelf, own, pin).catch(() => null)
    if (store) onOpen({ store, nama: own.nama })
    return store ? '' : 'Telepon tidak dapat menyimpan. Kosongkan ruang, lalu coba lagi.'
  }
  return (
    <Frame title="Buat PIN">
      {ponsel === null && <p>Menghubungi kantor…</p>}
      {typeof ponsel === 'string' && (
        <>
          <MishapNote mishap={ponsel} />
          <button type="button" onClick={ask}>
            Coba lagi
          </button>
        </>
      )}
      {ponsel !== null && typeof ponsel !== 'string' && (
        <>
          <p>
            PIN ini membuka pekerjaan <strong>{ponsel.nama}</strong> di telepon ini, juga tanpa sinyal. Bila
            lupa, masuk dan buat PIN baru: pekerjaan tidak hilang.
          </p>
          <PinForm
            label="PIN baru (6 sampai 12 angka)"
            button="Simpan PIN"
            isShown
            onPin={(pin) => keep(ponsel, pin)}
          />
        </>
      )}
      {onBack && (
        <button type="button" onClick={onBack}>
          Kembali
        </button>
      )}
    </Frame>
  )
}

interface PinFormProps {
  label: string
  button: string
  /** A new PIN is shown: a slip of the thumb would be noticed only far from a signal. */
  isShown?: boolean
  /** Returns what is wrong, or ''. */
  onPin: (pin: string) => Promise<string>
}

function PinForm({ label, button, isShown, onPin }: PinFormProps) {
  const [pin, setTyped] = useState('')
  const [fault, setFault] = useState('')
  const submit = (event: Event) => {
    event.preventDefault()
    void onPin(pin.trim()).then(setFault)
  }
  const shared = {
    id: 'pin',
    inputMode: 'numeric',
    autocomplete: 'off',
    value: pin,
    onInput: (event: { currentTarget: HTMLInputElement }) => setTyped(event.currentTarget.value),
  } as const
  return (
    <form onSubmit={submit}>
      <div class="question">
        <label for="pin">{label}</label>
        {fault !== '' && (
          <p class="note bad" role="alert">
            {fault}
          </p>
        )}
        {isShown ? <input type="text" {...shared} /> : <input type="password" {...shared} />}
      </div>
      <button type="submit" class="main">
        {button}
      </button>
    </form>
  )
}
