/// A validated plan for a statement that reads or writes rows.
enum Plan {
  case select(SelectPlan)
  case modification(ModificationPlan)
}
