/// The session's most recent sequence values, for `currval` and `lastval`.
struct SessionSequences {
  var values: [ObjectID: Int64] = [:]
  var last: ObjectID?
}
