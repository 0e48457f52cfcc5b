package dev.holdfast.agent.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.upgrade.TableOfContents.Entry;
import org.junit.jupiter.api.Test;

class TableOfContentsTest {

    private static final TableOfContents SOURCE = TableOfContents.parse("""
            ; Selected TOC Entries:
            ;
            1; 1259 16400 TABLE public orders app
            2; 0 0 COMMENT public TABLE orders app
            ;\tdepends on: 1
            3; 2606 16410 CONSTRAINT holdfast_upgrade marker marker_pkey holdfast
            4; 2606 16411 CONSTRAINT public orders orders_pkey app
            ;\tdepends on: 1
            5; 2606 16412 CONSTRAINT public orders_a orders_a_pkey app
            6; 1259 16413 INDEX public by_total app
            ;\tdepends on: 1
            7; 0 0 INDEX ATTACH public orders_a_pkey app
            ;\tdepends on: 5 4 99
            8; 2606 16414 CHECK CONSTRAINT public orders positive app
            9; 2606 16415 FK CONSTRAINT public lines lines_fkey app
            ;\tdepends on: 7
            10; 0 0 ROW SECURITY public orders app
            """);

    @Test
    void restoresOnlyTheKeysThatOtherObjectsNeedBeforeTheRows() {
        assertThat(SOURCE.beforeRows()).extracting(Entry::id).containsExactly("1", "3", "4", "5", "7", "9", "10");
    }

    @Test
    void skipsExistingIndexesButRepeatsComments() {
        TableOfContents target = TableOfContents.parse("""
                21; 0 0 COMMENT public TABLE orders app
                22; 1259 17000 INDEX public by_total app
                """);

        assertThat(SOURCE.afterRows(target)).extracting(Entry::id).containsExactly("2", "8");
    }
}
