/// Determines which alterations make PostgreSQL rewrite a table. The others change only its
/// catalog, so they must not change what an older snapshot sees.
///
/// **Source:** PostgreSQL 15 manual, "ALTER TABLE" (Notes) and 13.6 "Caveats".
extension TableAlteration {
  var needsNewVersions: Bool {
    rewritesRows
      || builder.relation.liveColumns.contains { $0.column.isGenerated && isNew($0.index) }
      || newValues.contains { index, value in
        isNew(index)
          ? InlinedVolatility(session: session).isVolatile(value)
            || value.contains(where: checksDomain) : !relabels(value, index)
      }
  }

  func isNew(_ attribute: Int) -> Bool { !before.columns.indices.contains(attribute) }

  private func checksDomain(_ expression: BoundExpression) -> Bool {
    guard case .domain(_, let type) = expression,
      let domain = session.access.userType(type.id)?.domain
    else { return false }
    return domain.isNotNull || !domain.checks.isEmpty
  }

  /// Whether an expression gives a column another type without changing or rejecting any value.
  private func relabels(_ expression: BoundExpression, _ attribute: Int) -> Bool {
    switch expression {
    case .column(let id, _): id == attribute
    case .domain(let inner, _): !checksDomain(expression) && relabels(inner, attribute)
    case .cast(let inner, let type, _):
      holdsAllValues(type, of: session.access.baseType(of: inner.type))
        && relabels(inner, attribute)
    default: false
    }
  }

  private func holdsAllValues(_ new: SQLType, of old: SQLType) -> Bool {
    let isUnlimited = new.modifier == SQLType.noModifier
    let isWider = isUnlimited || old.modifier != SQLType.noModifier && new.modifier >= old.modifier
    switch (old.id, new.id) {
    case (.text, .varchar), (.varchar, .text), (.cidr, .inet), (.xml, .text): return isUnlimited
    case (.varchar, .varchar), (.varbit, .varbit), (.time, .time), (.timetz, .timetz),
      (.timestamp, .timestamp), (.timestamptz, .timestamptz):
      return isWider
    case (.timestamp, .timestamptz), (.timestamptz, .timestamp):
      guard case .fixed(secondsEast: 0, _) = session.evaluation.settings.timeZone else {
        return false
      }
      return isWider
    case (.numeric, .numeric):
      // The low bits of the modifier hold the scale.
      return isUnlimited || isWider && new.modifier & 0xFFFF == old.modifier & 0xFFFF
    default: return new.id == old.id && (isUnlimited || new == old)
    }
  }
}
