/** The tour's actions in order: the step, and the button that it highlights. */
export const TOUR = [[0, 'write-a'], [1, 'crash'], [1, 'crash'], [2, 'network'], [2, 'write-'], [3, 'write-'], [4, 'network']];
