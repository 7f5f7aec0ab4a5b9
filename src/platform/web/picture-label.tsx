/** The words of an answer after its drawing, which is a path on a field of 40 by 40. */
export function PictureLabel({ picture, text }: { picture: string; text: string }) {
  return (
    <span class="jawab">
      <svg viewBox="0 0 40 40" aria-hidden="true">
        <path d={picture} />
      </svg>
      {text}
    </span>
  )
}
