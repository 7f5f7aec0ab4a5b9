/** Why one request of a message is refused, as the standard names it. The words are for the partner's engineers. */
export type Reason =
  | 'rjct.reference_id.duplicate'
  | 'rjct.search_criteria.invalid'
  | 'rjct.filter.invalid'
  | 'rjct.sort.invalid'
  | 'rjct.pagination.invalid'
  | 'rjct.search.too_many_records_found'
  | 'rjct.notify_types.invalid'
  | 'rjct.event.already_subscribed'

export class Refused extends Error {
  readonly reason: Reason
  constructor(reason: Reason, message: string) {
    super(message)
    this.reason = reason
  }
}
